// The hall screen: follows the meeting by a long poll, fits the projector, says when it is cut off.

import { startCountdowns } from "./countdown.js";
import { pause } from "./http.js";

const SILENCE_MS = 15000; // the server answers within 10 s
const RETRY_MS = 1000;
const LARGEST_PERCENT = 130;
const SMALLEST_PERCENT = 40;

const hall = () => document.getElementById("hall");

/** A link carries its code in the fragment, which reaches no server and no log. */
function takeCodeFromLink() {
  const field = document.getElementById("hall-code");
  const code = location.hash.slice(1);
  if (!code) return;
  history.replaceState(null, "", location.pathname);
  field.value = code;
  field.form.submit();
}

/** Give the list the largest type in which all of it is on screen: nobody scrolls a projector. */
function fit() {
  const main = hall().querySelector("main");
  const list = main.querySelector("ul, table");
  for (let percent = LARGEST_PERCENT; list && percent >= SMALLEST_PERCENT; percent -= 3) {
    list.style.fontSize = `${percent}%`;
    if (main.scrollHeight <= main.clientHeight && list.scrollWidth <= list.clientWidth && main.scrollWidth <= main.clientWidth) return;
  }
}

function present() {
  document.dispatchEvent(new Event("page:shown"));
  fit();
}

/** Fetch the screen once it has changed; after a lost connection, at once. */
async function pollOnce(isLost) {
  const poll = new AbortController();
  const timer = setTimeout(() => poll.abort(), SILENCE_MS);
  try {
    const reply = await fetch(`/chieu/moi?seen=${isLost ? "" : hall().dataset.seen}`, { signal: poll.signal });
    if (reply.status === 401) {
      hall().replaceChildren();
      location.reload();
    }
    if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
    const fresh = new DOMParser().parseFromString(await reply.text(), "text/html").getElementById("hall");
    if (!fresh) throw new Error("a proxy or a Wi-Fi portal has answered");
    hall().replaceWith(fresh);
    present();
    if (reply.headers.has("Retry-After")) await pause(RETRY_MS);
  } finally {
    clearTimeout(timer);
  }
}

async function follow() {
  const lost = document.getElementById("lost");
  for (;;) {
    try {
      await pollOnce(!lost.hidden);
      lost.hidden = true;
    } catch {
      lost.hidden = false;
      await pause(RETRY_MS);
    }
  }
}

takeCodeFromLink();
addEventListener("hashchange", takeCodeFromLink);
if (hall()) {
  startCountdowns();
  present();
  addEventListener("resize", fit);
  addEventListener("dblclick", () => document.documentElement.requestFullscreen?.());
  follow();
}
