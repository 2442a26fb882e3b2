// Sends each change to a file's grid at once, and shows the grid as it is read then.

import { dropDraft } from "./drafts.js";
import { request } from "./http.js";
import { announce, parse, refresh, show, talk } from "./screen.js";

const FORM = "form.file-grid";
/** Changes go one after the other: each needs the hidden fields that the last one brought. */
let sending = Promise.resolve();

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

/** @param {HTMLElement} fresh */
function showGrid(fresh) {
  const focused = document.activeElement?.id ?? "";
  if (!talk()) document.querySelector("main > .card")?.replaceWith(fresh.querySelector("main > .card") ?? "");
  else if (fresh.querySelector('#card [role="alert"]')) show(fresh);
  else refresh(fresh);
  // On a phone the focus would open the list that was just closed.
  if (matchMedia("(pointer: fine)").matches) document.getElementById(focused)?.focus({ preventScroll: true });
  else if (document.activeElement instanceof HTMLSelectElement) document.activeElement.blur();
  document.querySelector(".trouble")?.scrollIntoView({ block: "nearest" });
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
  if (fresh?.querySelector(FORM)) return showGrid(fresh);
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
  if (value) sending = sending.then(() => sendChange(name, value));
}

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  const { target } = event;
  if (event.key !== "Enter" || !(target instanceof HTMLInputElement) || !target.matches("[data-correction]")) return;
  event.preventDefault();
  target.blur();
}

export function startFileGrid() {
  document.documentElement.classList.add("corrects-at-once");
  document.addEventListener("change", onChange);
  document.addEventListener("keydown", onKeyDown);
}
