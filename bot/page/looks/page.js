// The page is whole without this. Here it only keeps itself fresh, keeps what is being typed, and copies.

const code = document.getElementById("code");
if (code && location.hash.length > 5) {
  code.value = decodeURIComponent(location.hash.slice(1));
  history.replaceState(null, "", location.pathname);
}

// "Back" must show what is true now, and no choice that was being made.
addEventListener("pageshow", (event) => event.persisted && location.reload());

const talk = () => document.getElementById("talk");

// Unsent text belongs to its question and its tab: it survives a reload, but not signing out.
const FIELDS = '#text, [name^="line."]:not(button)';
const draftKey = (field) => `${talk().dataset.draft} ${field.id}`;

function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // Storage is blocked or full; the page works without drafts.
  }
}

function keepDrafts(storage) {
  if (document.getElementById("code")) storage.clear();
  if (!talk()?.dataset.draft) return;
  for (const form of document.forms) {
    const fields = [...form.querySelectorAll(FIELDS)];
    for (const field of fields) {
      const draft = storage.getItem(draftKey(field));
      if (draft) {
        field.value = draft;
        field.closest("details")?.setAttribute("open", "");
      }
      field.addEventListener("input", () => withStorage(() => storage.setItem(draftKey(field), field.value)));
    }
    form.addEventListener("submit", () => {
      if (navigator.onLine) fields.forEach((field) => storage.removeItem(draftKey(field)));
    });
  }
}

function prepare() {
  withStorage(keepDrafts);
  for (const button of document.querySelectorAll(".copy")) {
    button.hidden = !navigator.clipboard;
    button.addEventListener("click", async () => {
      await navigator.clipboard.writeText(button.previousElementSibling.innerText);
      button.textContent = "✓";
    });
  }
  for (const input of document.querySelectorAll(".attach input")) {
    input.addEventListener("change", () => {
      if (!input.files.length) return;
      input.parentElement.classList.add("chosen");
      input.previousSibling.textContent = `📎 ${input.files[0].name}`;
    });
  }
  for (const offer of document.querySelectorAll(".offer")) {
    offer.addEventListener("click", (event) => {
      event.preventDefault(); // without scripts it is sent with all that is there so far
      const field = document.getElementById(offer.name);
      field.value = offer.value;
      field.dispatchEvent(new Event("input"));
    });
  }
  for (const form of document.forms) {
    form.addEventListener("submit", () => form.setAttribute("aria-busy", "true"));
  }
}

async function freshen() {
  const answer = await fetch("/", { headers: { Accept: "text/html" } });
  const fresh = new DOMParser().parseFromString(await answer.text(), "text/html").getElementById("talk");
  if (!fresh) location.reload();
  if (!fresh || document.querySelector(".attach input")?.files.length) return false; // cannot be put back
  const sameQuestion = fresh.dataset.draft === talk().dataset.draft;
  const typed = sameQuestion ? [...document.querySelectorAll(FIELDS)].map((each) => [each.id, each.value]) : [];
  const open = [...document.querySelectorAll("#talk details[open]")].map((each) => each.className);
  const { id, name, value, selectionStart: from, selectionEnd: to } = document.activeElement;
  talk().replaceWith(document.adoptNode(fresh));
  for (const [name, value] of typed) {
    const again = document.getElementById(name);
    if (again && value) again.value = value;
  }
  for (const each of document.querySelectorAll("#talk details")) each.open ||= open.includes(each.className);
  const same = name === "to" && `#card [name="to"][value="${CSS.escape(value)}"]`;
  const active = id ? document.getElementById(id) : same && document.querySelector(same);
  if (active) {
    active.focus({ preventScroll: true });
    if (typeof from === "number") active.setSelectionRange(from, to);
  }
  prepare();
  return true;
}

const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));
const shown = () =>
  document.visibilityState === "visible"
    ? undefined
    : new Promise((done) => document.addEventListener("visibilitychange", done, { once: true }));

async function listen() {
  let wait = 1000;
  while (talk()) {
    await shown();
    try {
      const answer = await fetch(`/moi?seen=${encodeURIComponent(talk().dataset.seen)}`);
      if (answer.status === 401) return location.reload();
      if (answer.status === 200 && !(await freshen())) await pause(3000);
      else if (![200, 204].includes(answer.status)) throw new Error(answer.status);
      wait = 1000;
    } catch {
      await pause(wait);
      wait = Math.min(wait * 2, 30000);
    }
    await pause(300);
  }
  return undefined;
}

navigator.serviceWorker?.register("/look/offline.js", { scope: "/" }).catch(() => {});
prepare();
if (talk()) {
  const asked = document.querySelector("[aria-invalid], [data-asked]");
  if (!location.hash) document.getElementById("card").scrollIntoView({ block: "start", behavior: "instant" });
  // After a press one goes on here, not at the top of the page; on a phone the keyboard would cover it.
  document.getElementById("card").focus({ preventScroll: true });
  if (asked?.offsetParent && matchMedia("(pointer: fine)").matches) asked.focus();
  listen();
}
