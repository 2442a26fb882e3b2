// A queue of posts that survives reloads, closed tabs and lost connections.
// Entries go out in order, from any tab of the same person. An entry keeps its id across attempts
// and the server acts on an id once, so tabs need no lock between them.

import { backOff, isTemporary, request } from "./http.js";
import { shrink } from "./photos.js";
import * as storage from "./storage.js";

const FOLDER = "outbox/";
/** Not an HTTP reply: the entry's file could no longer be read. */
export const FILE_LOST = { status: -1, text: "", outcome: "refused" };

const queue = new Map();
const watchers = new Set();
let lastTime = 0;
let preparing = Promise.resolve();
let draining = null;
let retryNow = () => {};
let reportFailure = () => {};

const inOrder = () => [...queue.keys()].sort().map((id) => queue.get(id));
const findNext = () => inOrder().find((entry) => entry.state !== "refused");

/** The entries of a topic that are still to be sent, or were refused. */
export const entries = (topic) => inOrder().filter((entry) => entry.topic === topic);

/** Resolve once nothing is left to send. */
export const whenEmpty = () => draining ?? Promise.resolve();

/** Try at once; resolve when everything is sent or an attempt has failed. */
export function flush() {
  retryNow();
  return Promise.race([whenEmpty(), new Promise((resolve) => (reportFailure = resolve))]);
}

/**
 * Call `onChange(entry)` and `onReply(entry, reply)` for a topic; returns a function that stops it.
 * The reply is null if another tab delivered the entry.
 */
export function watch(topic, listeners) {
  const watcher = { topic, ...listeners };
  watchers.add(watcher);
  return () => watchers.delete(watcher);
}

export function enqueue({ topic, url, fields, file, meta }) {
  const entry = { id: makeId(), topic, url, fields, meta, fileName: file?.name, progress: 0 };
  const state = findNext()?.state ?? "sending";
  queue.set(entry.id, entry);
  if (file) {
    // One at a time: each decoded photo takes 50 MB or more.
    preparing = preparing.then(() => prepareFile(entry, file)).catch(() => undefined);
    entry.file = preparing;
  }
  save(entry);
  update(entry, { state });
  resume();
  return entry;
}

/** Add to an entry's `meta`, for later visits too. */
export function annotate(entry, meta) {
  entry.meta = { ...entry.meta, ...meta };
  if (queue.has(entry.id)) save(entry);
}

export function discard(entry) {
  queue.delete(entry.id);
  storage.remove(FOLDER + entry.id);
  if (entry.fileName) Promise.resolve(entry.file).then(() => storage.removeFile(entry.id));
}

function makeId() {
  lastTime = Math.max(Date.now(), lastTime + 1);
  const random = [...crypto.getRandomValues(new Uint8Array(8))];
  return `${lastTime}-${random.map((byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}

function save(entry) {
  const { id, topic, url, fields, meta, fileName, reply } = entry;
  entry.stored = !storage.isCode(fields.text) && storage.write(FOLDER + id, { id, topic, url, fields, meta, fileName, reply });
}

async function prepareFile(entry, original) {
  const file = await shrink(original);
  entry.fileStored = await storage.writeFile(entry.id, file);
  return file;
}

function notify(event, entry, reply) {
  for (const watcher of watchers) {
    // In a task of its own, so that a listener's error cannot stop the queue.
    if (watcher.topic === entry.topic) queueMicrotask(() => watcher[event]?.(entry, reply));
  }
}

function update(entry, changes) {
  if (queue.has(entry.id)) notify("onChange", Object.assign(entry, changes));
}

async function post(entry) {
  const body = entry.fileName ? new FormData() : new URLSearchParams();
  const fields = { ...entry.fields, form: entry.id, person: storage.person };
  for (const [name, value] of Object.entries(fields)) body.set(name, value);
  if (!entry.fileName) return request(entry.url, body);
  const file = await (entry.file ?? storage.readFile(entry.id));
  if (!file) return FILE_LOST;
  body.set("file", file);
  return request(entry.url, body, (progress) => update(entry, { state: "sending", progress }));
}

function settle(entry, reply) {
  if (reply?.outcome === "refused" || reply?.status >= 400) {
    // A screen may show a one-time code, so it is not kept.
    update(entry, { state: "refused", reply: reply.isFragment ? { ...reply, text: "" } : reply });
    // A missing file is not recorded: the tab that chose it may still be shrinking it.
    if (reply !== FILE_LOST && queue.has(entry.id)) save(entry);
  } else {
    discard(entry);
  }
  notify("onReply", entry, reply);
}

const isGone = (entry) => entry.stored && !storage.read(FOLDER + entry.id);

async function drain() {
  let failures = 0;
  for (let entry = findNext(); entry; entry = findNext()) {
    const reply = await (isGone(entry) ? null : post(entry));
    if (reply && (isTemporary(reply) || reply.status === 401)) {
      for (const each of queue.values()) if (each.state === "sending") update(each, { state: "waiting" });
      reportFailure();
      await Promise.race([backOff(++failures), new Promise((resolve) => (retryNow = resolve))]);
    } else {
      failures = 0;
      settle(entry, reply);
    }
  }
  draining = null;
}

/** Take over what other tabs and earlier visits have left, and send whatever waits. */
function resume() {
  for (const entry of queue.values()) if (entry.state === "refused" && isGone(entry)) settle(entry, null);
  for (const entry of storage.list(FOLDER).map(storage.read)) {
    if (!entry || queue.has(entry.id)) continue;
    queue.set(entry.id, entry);
    lastTime = Math.max(lastTime, parseInt(entry.id, 10));
    update(entry, { stored: true, progress: 0, state: entry.reply ? "refused" : "waiting" });
  }
  if (!draining && findNext()) draining = drain();
}

const livesOnlyHere = (entry) => !entry.stored || (entry.file && !entry.fileStored);

storage.warnBeforeLeaving(() => inOrder().some(livesOnlyHere));
addEventListener("online", resume);
addEventListener("visibilitychange", resume);
resume();
