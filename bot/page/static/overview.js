// Keeps an administrator's overview current. It may span every cluster, so it is fetched at a steady
// pace: waiting for changes would redraw it without rest on a deadline day.

import { pause } from "./http.js";

const EVERY_MS = 15000;

/** @param {Element} field */
function isEdited(field) {
  if (field instanceof HTMLTextAreaElement) return field.value !== field.defaultValue;
  if (!(field instanceof HTMLInputElement)) return false;
  return field.type === "checkbox" ? field.checked !== field.defaultChecked : field.value !== field.defaultValue;
}

/** @param {Element} main */
function isInUse(main) {
  const isTouched = main.querySelector(":active, input:not([type=checkbox]):focus, textarea:focus") !== null;
  return isTouched || [...main.querySelectorAll("input, textarea")].some(isEdited);
}

/** @param {Element} main */
async function refresh(main) {
  const reply = await fetch(location.href);
  if (!reply.ok || reply.redirected) return;
  const fresh = new DOMParser().parseFromString(await reply.text(), "text/html").querySelector("main");
  if (!fresh || fresh.textContent === main.textContent || isInUse(main)) return;
  const shown = main.querySelectorAll("details");
  fresh.querySelectorAll("details").forEach((details, position) => {
    if (shown[position]?.open) details.open = true;
  });
  main.replaceChildren(...fresh.childNodes);
}

/** @param {Element} main */
async function keepCurrent(main) {
  for (;;) {
    await pause(EVERY_MS);
    // After a failure the page stays as it is until the next round.
    if (!document.hidden) await refresh(main).catch(() => {});
  }
}

document.querySelectorAll("main").forEach(keepCurrent);
