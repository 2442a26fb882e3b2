// Keeps what the reader is working on in its place while the screen around it changes.

const BALLOT = '#log .option, #log [value^="ballot.tap:"]';

const getLog = () => /** @type {HTMLElement} */ (document.getElementById("log"));

/** @param {Element} element */
export function isInSight(element) {
  const box = element.getBoundingClientRect();
  const frame = getLog().getBoundingClientRect();
  const isFolded = element.closest("#earlier:not([open])") !== null;
  return !isFolded && box.height > 0 && box.bottom > frame.top && box.top < frame.bottom;
}

/**
 * Return the fields, choices and codes that no message may move, the most delicate first.
 * The card counts while she writes a reply to it, and while she chairs a meeting from it.
 */
export function listHeldElements() {
  const box = document.querySelector("#text:focus");
  const isWriting = box instanceof HTMLTextAreaElement && box.value !== "";
  const selectors = [
    "#log input:focus, #log textarea:focus, #log select:focus",
    BALLOT,
    "#log .secret",
    isWriting ? "#card" : ".chairing #card",
  ];
  return selectors.flatMap((selector) => [...document.querySelectorAll(selector)]).filter(isInSight);
}

/**
 * Return a function that finds the element's successor after the screen was drawn anew.
 * @param {Element} element
 * @returns {() => Element | null | undefined}
 */
function trackElement(element) {
  if (element.id) return () => document.getElementById(element.id);
  // A choice's payload changes with every mark, so it is known by its position.
  const owner = element.closest("#card, .letter")?.id;
  const listPeers = () => [...document.querySelectorAll(`#${owner} .${element.classList[0]}`)];
  const position = listPeers().indexOf(element);
  return () => listPeers()[position];
}

/**
 * Put an element back where it was, also if the screen is too short to be scrolled there.
 * @param {Element} element
 * @param {number} top
 */
function pinElement(element, top) {
  if (Math.abs(element.getBoundingClientRect().top - top) < 1) return;
  const log = getLog();
  const { style } = /** @type {HTMLElement} */ (log.firstElementChild);
  style.marginTop = "0";
  const offset = element.getBoundingClientRect().top + log.scrollTop - top;
  if (offset < 0) style.marginTop = `${-offset}px`;
  else style.minHeight = `${log.clientHeight + offset}px`;
  log.scrollTop = Math.max(offset, 0);
}

/** Note where the reader is, and return a function that takes her back there after a redraw. */
export function markPlace() {
  const held = listHeldElements();
  const isPastHeading = !isInSight(/** @type {Element} */ (document.querySelector("#card h1")));
  const letters = isPastHeading ? [...document.querySelectorAll(".letter")].filter(isInSight) : [];
  const anchors = [...held, ...letters, ...document.querySelectorAll("#card")].map((element) => ({
    find: trackElement(element),
    top: element.getBoundingClientRect().top,
    isHeld: held.includes(element),
  }));

  return () => {
    for (const { find, top, isHeld } of anchors) {
      const element = find();
      if (!element) continue;
      getLog().scrollTop += element.getBoundingClientRect().top - top;
      if (isHeld) pinElement(element, top);
      return;
    }
  };
}
