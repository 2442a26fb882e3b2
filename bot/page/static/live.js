// Keeps the screen current by a long poll, and brings up a vote that has just opened.

import { backOff, pause, request } from "./http.js";
import { isSending } from "./messages.js";
import { isNavigating, visit } from "./navigation.js";
import { removeNote } from "./notes.js";
import { isTyping, parse, questionOf, refresh, show, talk } from "./screen.js";
import { noteArrival } from "./taps.js";

const RECHECK_MS = 100;
const POLL_MS = 70000; // the server answers within 50 s; a dead connection never does
let poll = new AbortController();
let isPointerDown = false;

const isOccupied = () => isPointerDown || isTyping();
const readCard = (root) => root.querySelector("#card").textContent;

async function apply(fresh, signal) {
  const isSameQuestion = questionOf(fresh) === questionOf();
  const { follow } = fresh.querySelector("#talk").dataset;
  // Neither take a button from under a finger, nor a question from somebody who is answering it.
  while (!signal.aborted && (isPointerDown || (isTyping() && !isSameQuestion))) await pause(RECHECK_MS);
  if (signal.aborted) return;
  if (readCard(fresh) !== readCard(document)) removeNote("press");
  noteArrival();
  if (isSameQuestion) refresh(fresh);
  else show(fresh, { replace: true });
  if (follow && !isTyping()) await visit(follow, { isUnasked: true });
}

function showNewVote(fresh, signal) {
  if (signal.aborted || isOccupied()) return;
  removeNote("press");
  noteArrival();
  show(fresh);
}

/** Over HTTP/1.1 the poll occupies the only connection, and a tap would have to wait for a new one. */
function openSpareConnection() {
  const isMultiplexed = performance.getEntriesByType("resource").some((each) => /^h[23]/.test(each.nextHopProtocol));
  if (!isMultiplexed) request("/live");
}

async function pollOnce(signal) {
  const query = new URLSearchParams({ seen: talk().dataset.seen });
  if (!isOccupied()) query.set("follow", "screen");
  const polling = fetch(`/moi?${query}`, { signal, headers: { "X-Fragment": "1" } });
  openSpareConnection();
  const reply = await polling;
  if (reply.status === 401) location.reload();
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  const follow = reply.headers.get("X-Follow");
  // Whoever has begun to type meanwhile polls again, and then gets the screen instead.
  if (follow && reply.status === 200) showNewVote(parse(await reply.text()), signal);
  else if (follow && !isOccupied()) await visit(follow, { isUnasked: true });
  else if (reply.status === 200) await apply(parse(await reply.text()), signal);
  else await pause(1000 * Number(reply.headers.get("Retry-After")));
}

export async function startLiveUpdates() {
  for (const name of ["page:busy", "page:shown", "visibilitychange"]) document.addEventListener(name, () => poll.abort());
  for (const name of ["pointerdown", "pointerup", "pointercancel", "contextmenu", "change"]) {
    document.addEventListener(name, () => (isPointerDown = name === "pointerdown"));
  }
  for (let failures = 0; ; ) {
    while (document.hidden || isNavigating() || isSending()) await pause(document.hidden ? POLL_MS : RECHECK_MS);
    poll = new AbortController();
    const timer = setTimeout(() => poll.abort(), POLL_MS);
    try {
      await pollOnce(poll.signal);
      failures = 0;
    } catch {
      if (!poll.signal.aborted) await backOff(++failures);
    }
    clearTimeout(timer);
  }
}
