// Buttons, Back and Forward, each with one request.
// While a press is on its way, taps on other rows of its list wait their turn; any other tap is
// named as not taken. Nothing waits for a connection: a vote must not happen when nobody is looking.

import { isTemporary, request } from "./http.js";
import { flush } from "./outbox.js";
import { removeNote, showNote } from "./notes.js";
import { announce, isPrivate, parse, questionOf, refresh, show, talk } from "./screen.js";
import { person } from "./storage.js";
import { isSecondTap, isUnseen, moveConfirmOffFinger, noteAnswer, noteArrival, noteTap } from "./taps.js";

let latest = null;
/** The button whose press is on its way, then those that wait. */
let queue = [];
/** The buttons whose taps were not taken. */
const missed = new Set();
/** Those tapped during the press that is on its way. They are named even if its answer removes them. */
const justMissed = new Set();

export const isNavigating = () => latest !== null || queue.length > 0;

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
  if (reply?.isFragment && options?.isUnasked) noteArrival();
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
  const identify = isPrivate() ? (root) => root.querySelector("#card h1")?.textContent : questionOf;
  if (isMark && identify(fresh) === identify(document)) refresh(fresh);
  else show(fresh);
  moveConfirmOffFinger();
}

/** Resolve to whether the server's answer is on screen. */
async function press(button, isQueued) {
  const body = new URLSearchParams([...new FormData(button.form), ["to", button.value], ["person", person]]);
  if (isQueued) body.set("queued", "1");
  const onBallot = isPrivate() && button.value.startsWith("ballot.");
  if (["ballot.tap", "ballot.cast"].includes(nameRoute(button))) announce("page:voting");
  const reply = await navigate(async () => {
    if (!onBallot) await flush(); // what was typed before the press comes before it
    return request("/bam", body);
  });
  if (!reply) return false;
  if (reply.isFragment) noteAnswer();
  if (reply.isFragment) showPressed(parse(reply.text), button);
  else if (reply.status === 200) submitNatively(button); // a page of its own asks for the PIN
  else if (reply.status === 401) location.reload();
  else if (onBallot) showNote("press", "ballot-failed");
  else showNote("press", "press-failed", { detail: reply.outcome && !isTemporary(reply) ? reply.text : "" });
  return reply.isFragment;
}

const nameRoute = (button) => button.value.split(":")[0];
const readLabel = (button) => button.textContent.trim();
const listButtons = () => [...talk().querySelectorAll('button[name="to"]')];
const findOnScreen = ({ value }) => listButtons().find((each) => each.value === value);

/** A payload holds the version that it saw, so a redrawn button may have another. */
function findRedrawn(button) {
  const looksAlike = (each) => nameRoute(each) === nameRoute(button) && readLabel(each) === readLabel(button);
  return findOnScreen(button) ?? listButtons().find(looksAlike);
}

function showMissed(...buttons) {
  for (const button of buttons) missed.add(button);
  const labels = new Set([...missed].map(readLabel));
  if (missed.size) showNote("missed", "tap-missed", { text: [...labels].join("; ") });
  else removeNote("missed");
}

function forgetMissed(isOver) {
  for (const button of [...missed].filter(isOver)) missed.delete(button);
  showMissed();
}

function markQueued() {
  for (const each of talk().querySelectorAll(".queued")) each.classList.remove("queued");
  for (const button of queue) findOnScreen(button)?.classList.add("queued");
}

async function pressInTurn() {
  const lost = [];
  try {
    for (let isQueued = false; queue.length; isQueued = true) {
      const button = isQueued ? findOnScreen(queue[0]) : queue[0];
      if (!button) lost.push(queue[0]);
      // A refusal must stay on screen, so nothing more is sent after it.
      else if (!(await press(button, isQueued)) || talk().querySelector('#card [role="alert"]')) {
        lost.push(...queue.slice(isQueued ? 0 : 1));
        break;
      }
      queue.shift();
      markQueued();
    }
  } finally {
    queue = [];
    justMissed.clear();
    markQueued();
    showMissed(...lost);
  }
}

function onClick(event) {
  const button = event.target.closest('button[name="to"]');
  if (button?.form?.getAttribute("action") !== "/bam" || event.defaultPrevented) return;
  event.preventDefault();
  if (isSecondTap(event, button) || queue.some((each) => each.value === button.value)) return;
  const isSameList = queue.length > 0 && nameRoute(button) === nameRoute(queue[0]);
  if (isUnseen(event, button) || (isNavigating() && !isSameList)) {
    if (queue.length) justMissed.add(button);
    showMissed(button);
    return;
  }
  noteTap(event);
  forgetMissed((each) => findRedrawn(each)?.value === button.value);
  queue.push(button);
  markQueued();
  if (queue.length === 1) pressInTurn();
}

export function startNavigation() {
  document.addEventListener("click", onClick);
  document.addEventListener("page:leaving", () => {
    removeNote("press");
    missed.clear();
    showMissed();
  });
  document.addEventListener("page:shown", () => forgetMissed((each) => !justMissed.has(each) && !findRedrawn(each)));
  addEventListener("popstate", () => {
    if (isNavigating() || location.pathname !== talk().dataset.url) visit(location.pathname, { replace: true });
  });
}
