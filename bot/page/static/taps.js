// Tells the server's double-tap rule (bot/sending/double_taps.py) what only a browser can see: where
// a finger came down, and when a button appeared there. The time to read comes with each screen.

import { talk } from "./screen.js";

const SAME_SPOT_PX = 24;
let lastTap = { x: NaN, y: NaN, offered: [], answeredAt: -Infinity };
let arrival = { at: -Infinity, offered: [] };
let movedAt = -Infinity;

const listOffered = () => [...talk().querySelectorAll('button[name="to"]')].map((each) => each.value);
const isUnread = (since, event) => Math.max(event.timeStamp - since, 0) < Number(talk().dataset.doubleTap);

export function noteTap({ clientX, clientY }) {
  lastTap = { x: clientX, y: clientY, offered: listOffered(), answeredAt: -Infinity };
}

export const noteAnswer = () => (lastTap.answeredAt = performance.now());

/** Call before showing a screen that nobody asked for. */
export const noteArrival = () => (arrival = { at: performance.now(), offered: listOffered() });

/** Call when the chat has scrolled by itself. */
export const noteMove = () => (movedAt = performance.now());

/** Whether this is the second half of a double tap, with whatever button is under the finger by now. */
export function isSecondTap(event, button) {
  const { x, y, offered, answeredAt } = lastTap;
  if (event.detail === 0 || !(Math.hypot(event.clientX - x, event.clientY - y) < SAME_SPOT_PX)) return false;
  const { left, right, top, bottom } = button.getBoundingClientRect();
  const isNeighbour = offered.includes(button.value) && (x < left || x > right || y < top || y > bottom);
  return !isNeighbour && (event.detail > 1 || isUnread(answeredAt, event));
}

/** Move the button that casts a vote away from where the finger has just chosen: below it, or else above. */
export function moveConfirmOffFinger() {
  const button = talk().querySelector('.main-action [value^="ballot.cast:"]');
  if (!button) return;
  const [above, below] = [lastTap.y - SAME_SPOT_PX, lastTap.y + SAME_SPOT_PX];
  const { top, bottom, height } = button.getBoundingClientRect();
  if (!(top < below && bottom > above)) return;
  const [log, { style }] = [document.getElementById("log"), button.closest(".main-action")];
  if (below + height + SAME_SPOT_PX <= log.getBoundingClientRect().bottom) {
    style.paddingTop = `${below - top}px`;
    return;
  }
  style.position = "static";
  const distance = button.getBoundingClientRect().bottom - above;
  log.firstElementChild.style.minHeight = `${log.scrollTop + log.clientHeight + distance}px`; // room to scroll that far
  log.scrollTop += distance;
}

/** Whether the chat scrolled, or a main or voting button came up, just as the finger came down on something else. */
export function isUnseen(event, button) {
  if (button.matches("#log button") && isUnread(movedAt, event)) return true;
  const isNew = !arrival.offered.includes(button.value) && isUnread(arrival.at, event);
  return isNew && button.matches('.primary, [value^="ballot.tap:"]');
}
