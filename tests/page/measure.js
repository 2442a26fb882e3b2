// Returns what is wrong with the look of the page. `wanted` must be seen without scrolling.
(wanted) => {
  const faults = [];
  const report = (fault, each) => faults.push(`${fault}: ${each.outerHTML.slice(0, 160)}`);
  const shown = (selector) =>
    [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility() && !each.closest(".visually-hidden"));
  const isHit = (each, share) => {
    const box = each.getBoundingClientRect();
    return each.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height * share));
  };

  for (const selector of wanted) {
    if (!shown(selector).length) faults.push(`missing: ${selector}`);
    for (const each of shown(selector)) if (!isHit(each, 0.15) || !isHit(each, 0.85)) report("out of view", each);
  }
  for (const each of shown("html, .top, #log, .card")) {
    if (each.getBoundingClientRect().right > innerWidth) report("too wide", each);
    if (!each.matches(".card") && each.scrollWidth > each.clientWidth) report("scrolls sideways", each);
  }
  for (const each of shown("#app *").filter((one) => one.textContent.trim() && !one.matches(".tick"))) {
    const style = getComputedStyle(each);
    if (parseFloat(style.fontSize) < 16 || style.fontStyle !== "normal") report("hard to read", each);
  }
  if (shown(".primary").length > 1) faults.push("several filled buttons");
  if (document.querySelectorAll("h1").length !== 1) faults.push("not exactly one h1");

  const log = document.getElementById("log");
  if (log.clientHeight < innerHeight * 0.7) faults.push("header and composer take too much room");
  const position = log.scrollTop;
  for (const each of shown("button, summary, textarea, nav a")) {
    each.scrollIntoView({ block: "center" });
    if (!isHit(each, 0.5)) report("covered", each);
    if (Math.min(each.offsetWidth, each.offsetHeight) < 44 && !each.closest("table")) report("too small", each);
  }
  log.scrollTop = position;
  return faults;
}
