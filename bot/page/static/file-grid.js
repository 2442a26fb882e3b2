// Sends each change to a file's grid at once, and shows the grid as it is read then.

import { dropDraft } from "./drafts.js";
import { request } from "./http.js";
import { announce, parse, refresh, show, talk } from "./screen.js";

const FORM = "form.file-grid";
const DOUBLE_TAP_MS = 600;
/**
 * Changes go one after the other: each needs the hidden fields that the last one brought.
 * @type {Promise<unknown>}
 */
let sending = Promise.resolve();
let unanswered = 0;
let fixedAt = 0;
let isSubmitted = false;
let isUsingMenus = false;

/**
 * Leave the menus to somebody who is correcting rows, also once the total matches.
 * @param {ParentNode} root
 */
function keepMenus(root) {
  if (isUsingMenus) root.querySelector("#grid-menus")?.setAttribute("open", "");
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name
 * @param {string} value
 */
function readChange(form, name, value) {
  const body = new FormData(form);
  for (const control of form.querySelectorAll("[data-correction]")) body.delete(control.getAttribute("name") ?? "");
  body.set(name, value);
  body.set("line.update", "1");
  return body;
}

/**
 * @param {HTMLElement} fresh
 * @param {string} changed The id of the control that was changed.
 */
function showGrid(fresh, changed) {
  const focused = document.activeElement?.id ?? "";
  if (document.querySelector("#whole-grid:checked")) fresh.querySelector("#whole-grid")?.setAttribute("checked", "");
  keepMenus(fresh);
  if (!talk()) document.querySelector("main > .card")?.replaceWith(fresh.querySelector("main > .card") ?? "");
  else if (fresh.querySelector('#card [role="alert"]')) show(fresh);
  else refresh(fresh);
  // On a phone the focus would open the list that was just closed.
  if (matchMedia("(pointer: fine)").matches) document.getElementById(focused)?.focus({ preventScroll: true });
  else if (document.activeElement instanceof HTMLSelectElement) document.activeElement.blur();
  // On a phone other rows appear or go when a question is settled.
  const control = document.getElementById(changed) ?? document.getElementById(changed.replace("price", "terms"));
  if (!matchMedia("(min-width: 56em)").matches) control?.scrollIntoView({ block: "center" });
  document.querySelector(".trouble")?.scrollIntoView({ block: "nearest" });
}

/** Bring the first open question into sight; tell whether there is one. */
function showQuestion() {
  const question = document.querySelector(`${FORM} .question`);
  if (!(question instanceof HTMLElement)) return false;
  (question.closest("tr") ?? question).scrollIntoView({ block: "center" });
  question.focus({ preventScroll: true });
  return true;
}

/**
 * Press a button once the changes are read: until then it stands for the table without them.
 * @param {HTMLButtonElement} button
 */
async function pressAfterChanges({ value }) {
  const countWarnings = () => document.querySelectorAll(`${FORM} .is-unused, #card [role="alert"]`).length;
  const before = countWarnings();
  await sending;
  // A change that was not taken must be seen first.
  if (countWarnings() > before || !document.documentElement.matches(".corrects-at-once")) return;
  const alike = [...document.querySelectorAll(`#card button[name="to"][value^="${value.split(":")[0]}:"]`)];
  const fresh = alike.length === 1 ? alike[0] : alike.find((each) => each.getAttribute("value") === value);
  if (fresh instanceof HTMLButtonElement) fresh.click();
}

/** @param {MouseEvent} event */
function onClick(event) {
  const { target } = event;
  if (!(target instanceof Element)) return;
  const button = target.closest('#card button[name="to"]');
  if (unanswered && button instanceof HTMLButtonElement) {
    event.preventDefault();
    if (event.detail < 2) pressAfterChanges(button);
    return;
  }
  const fix = target.closest(`${FORM} button.fix`);
  if (fix instanceof HTMLButtonElement) {
    event.preventDefault();
    // The next row's buttons move under the finger, so a double tap must not answer that row too.
    if (event.detail > 1 && performance.now() - fixedAt < DOUBLE_TAP_MS) return;
    fixedAt = performance.now();
    sending = sending.then(() => sendChange(fix.name, fix.value)).then(showQuestion);
  } else if (target.closest('[value^="transcript.open:"], [href="#open"]') && showQuestion()) event.preventDefault();
}

/**
 * @param {string} name
 * @param {string} value
 */
async function sendChange(name, value) {
  const form = document.querySelector(FORM);
  if (!(form instanceof HTMLFormElement)) return;
  form.setAttribute("aria-busy", "true");
  announce("page:busy");
  // @ts-expect-error: `request` is untyped, and its body's default is null
  const reply = await request(form.action, readChange(form, name, value));
  const fresh = parse(reply.text);
  if (!document.querySelector(FORM)) return;
  if (fresh?.querySelector(FORM)) return showGrid(fresh, name);
  // The change is still in its control, and the form's own button can send it again.
  form.removeAttribute("aria-busy");
  document.documentElement.classList.remove("corrects-at-once");
  form.querySelector(".update")?.scrollIntoView({ block: "center" });
  announce("page:shown");
}

/** @param {Event} event */
function onChange({ target }) {
  const isField = target instanceof HTMLSelectElement || target instanceof HTMLInputElement;
  if (!isField || !target.matches("[data-correction]")) return;
  const { name, value } = target;
  dropDraft(target);
  isUsingMenus = !document.querySelector("#grid-menus:not([open])");
  if (!value) return;
  unanswered += 1;
  sending = sending
    .then(() => sendChange(name, value))
    .finally(() => {
      unanswered -= 1;
    });
}

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  const { target } = event;
  if (event.key !== "Enter" || !(target instanceof HTMLInputElement) || !target.matches("[data-correction]")) return;
  event.preventDefault();
  target.blur();
}

/**
 * The administrator's answers are only in the form, so ask before a reload drops them.
 * @param {BeforeUnloadEvent} event
 */
function onBeforeUnload(event) {
  const answers = document.querySelector(`${FORM} input[name="corrections"]`);
  if (!isSubmitted && answers instanceof HTMLInputElement && answers.value) event.preventDefault();
  isSubmitted = false;
}

/** @param {SubmitEvent} event */
function onSubmit({ target }) {
  isSubmitted = target instanceof Element && target.matches(FORM);
}

export function startFileGrid() {
  window.addEventListener("beforeunload", onBeforeUnload);
  document.addEventListener("submit", onSubmit, true);
  document.documentElement.classList.add("corrects-at-once");
  document.addEventListener("change", onChange);
  document.addEventListener("click", onClick, true);
  document.addEventListener("keydown", onKeyDown);
  document.addEventListener("page:shown", () => keepMenus(document));
  document.addEventListener("page:leaving", () => {
    isUsingMenus = false;
  });
}
