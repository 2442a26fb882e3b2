// Buttons, Back and Forward, each with one request.
// A press is never queued: a vote or a hand-in must not happen later, when nobody is looking.

import { isTemporary, request } from "./http.js";
import { flush } from "./outbox.js";
import { removeNote, showNote } from "./notes.js";
import { announce, isPrivate, parse, questionOf, refresh, show, talk } from "./screen.js";
import { person } from "./storage.js";

const DOUBLE_TAP_MS = 500;
const SAME_SPOT_PX = 24;
let latest = null;
let lastPress = { at: -Infinity, answeredAt: -Infinity, x: 0, y: 0 };

export const isNavigating = () => latest !== null;

/** Resolve to the reply, or to null if a later navigation has overtaken this one. */
async function navigate(send) {
  removeNote("press");
  talk().setAttribute("aria-busy", "true");
  const sending = send();
  latest = sending;
  announce("page:busy");
  const reply = await sending;
  if (latest !== sending) return null;
  latest = null;
  talk().removeAttribute("aria-busy");
  return reply;
}

export async function visit(url, options) {
  const reply = await navigate(() => request(url));
  if (reply?.isFragment) show(parse(reply.text), options);
  else if (reply) location.assign(url);
}

function submitNatively({ form, name, value }) {
  form.append(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  form.submit();
}

function showPressed(fresh, button) {
  // A mark on a long ballot or list must not scroll back to its top.
  const isMark = button.matches(".option") && fresh.querySelector("#card .option") && !fresh.querySelector('[role="alert"]');
  if (isMark && (isPrivate() || questionOf(fresh) === questionOf())) refresh(fresh);
  else show(fresh);
}

async function press(button) {
  const body = new URLSearchParams([...new FormData(button.form), ["to", button.value], ["person", person]]);
  const onBallot = isPrivate() && button.value.startsWith("ballot.");
  const reply = await navigate(async () => {
    if (!onBallot) await flush(); // what was typed before the press comes before it
    return request("/bam", body);
  });
  if (!reply) return;
  if (reply.isFragment) lastPress.answeredAt = performance.now();
  if (reply.isFragment) showPressed(parse(reply.text), button);
  else if (reply.status === 200) submitNatively(button); // a page of its own asks for the PIN
  else if (reply.status === 401) location.reload();
  else if (onBallot) showNote("press", "ballot-failed");
  else showNote("press", "press-failed", { detail: reply.outcome && !isTemporary(reply) ? reply.text : "" });
}

/** The next screen can arrive between the halves of a double tap, with another button under the finger. */
function isSecondTap({ detail, timeStamp, clientX, clientY }) {
  // iOS does not count taps, and Android counts only quick ones.
  const mayBeSecond = detail > 1 || "GestureEvent" in window;
  if (mayBeSecond && timeStamp - lastPress.at < DOUBLE_TAP_MS) return true;
  const isSameSpot = detail > 0 && Math.hypot(clientX - lastPress.x, clientY - lastPress.y) < SAME_SPOT_PX;
  return isSameSpot && Math.max(timeStamp - lastPress.answeredAt, 0) < Number(talk().dataset.doubleTap);
}

function onClick(event) {
  const button = event.target.closest('button[name="to"]');
  if (button?.form?.getAttribute("action") !== "/bam" || event.defaultPrevented) return;
  event.preventDefault();
  if (isNavigating() || isSecondTap(event)) return;
  lastPress = { at: event.timeStamp, answeredAt: -Infinity, x: event.clientX, y: event.clientY };
  press(button);
}

export function startNavigation() {
  document.addEventListener("click", onClick);
  document.addEventListener("page:leaving", () => removeNote("press"));
  addEventListener("popstate", () => {
    if (isNavigating() || location.pathname !== talk().dataset.url) visit(location.pathname, { replace: true });
  });
}
