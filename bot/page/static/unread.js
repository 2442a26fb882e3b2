// Brings the newest letter into sight. Where it may not, the header's count leads to it.
// The server counts letters as new until the person's next act, because a GET changes nothing.
// So this browser remembers the newest one that it has shown.

import { isInSight, listHeldElements } from "./reading-place.js";
import { talk } from "./screen.js";
import * as storage from "./storage.js";
import { noteMove } from "./taps.js";

const READ = "read-letter";
const MARGIN_PX = 8;
const findNewest = () => [...document.querySelectorAll("#unread ~ .letter")].pop();
/** The id of the newest letter that has had its chance to be scrolled to. */
let known;
let isLoaded = false;

function hideIfRead() {
  const count = document.querySelector("a.unread");
  if (count) count.hidden = storage.read(READ) === findNewest().id;
}

function markRead() {
  storage.write(READ, findNewest().id);
  hideIfRead();
}

function markReadIfSeen() {
  const isCounted = document.querySelector("a.unread:not([hidden])");
  if (isCounted && isInSight(findNewest().querySelector("time"))) markRead();
}

/** Scroll as far as the letter's end, but not past its beginning. */
function scrollToLetter(letter) {
  const log = document.getElementById("log");
  const [box, frame] = [letter, log].map((each) => each.getBoundingClientRect());
  const distance = Math.min(box.bottom - frame.bottom + MARGIN_PX, box.top - frame.top - MARGIN_PX);
  if (distance <= 0) return;
  log.scrollTop += distance;
  if (isLoaded) noteMove();
}

function showNewest() {
  const letter = findNewest();
  if (!letter || letter.id === known) return;
  known = letter.id;
  // Whoever opens the address of another screen has come for that screen.
  const isWanted = isLoaded || (talk().dataset.url === "/s/home.show" && storage.read(READ) !== letter.id);
  if (!isWanted || listHeldElements().some((each) => !letter.contains(each))) return;
  scrollToLetter(letter);
  markRead();
}

export function startUnread() {
  document.addEventListener("page:shown", hideIfRead);
  document.addEventListener("page:placed", () => {
    showNewest();
    markReadIfSeen();
    isLoaded = true;
  });
  document.addEventListener("scroll", markReadIfSeen, true);
  document.addEventListener("click", ({ target }) => target.closest("a.unread") && markRead());
}
