// What was typed into the worksheet, from the first key until the server has stored it.
// An edit is {name, label, value, seen, drawn, finished, entry, fault}: `seen` is the stamp of the
// value that it replaces, `drawn` the time of its page, `entry` the id of the post that carries it.

import * as dom from "./grid-dom.js";
import * as outbox from "./outbox.js";
import * as storage from "./storage.js";

const { words } = dom;
// In the outline each post is a step of undo, so a paste must not be divided.
const ROWS_PER_POST = dom.main.hasAttribute("data-may-move") ? Infinity : 400;
const TOPIC = "grid";

const edits = new Map();
let marked = new Set();

const folder = () => `grid${dom.gridUrl()}/`;
const keyOf = (edit) => edit.name.split(".")[1];
const editsOf = (key) => [...edits.values()].filter((edit) => keyOf(edit) === key);
const listPosts = () => outbox.entries(TOPIC).filter((entry) => entry.url === dom.gridUrl());

export const isEdited = (name) => edits.has(name);
export const isSending = () => listPosts().length > 0;
export const isWaiting = () => listPosts().some((entry) => entry.state === "waiting");
export const hasUnsaved = () => edits.size > 0;
export const wouldBeLost = () => [...edits.values()].some((edit) => !edit.stored);

function keep(edit, changes) {
  edits.set(edit.name, Object.assign(edit, changes));
  edit.stored = storage.write(folder() + edit.name, edit);
}

function forget(edit) {
  edits.delete(edit.name);
  storage.remove(folder() + edit.name);
}

/** Remember a field's text. Once it is `finished`, the next `send` posts it. */
export function record(field, finished, confirmed = false) {
  const { name, value } = field;
  const edit = edits.get(name) ?? { name, label: field.getAttribute("aria-label"), seen: dom.stampOf(field).value };
  keep(edit, { value, drawn: dom.drawn, finished, entry: null, fault: null, confirmed });
}

/** Post a field that the person has left. */
export function finish(field) {
  const edit = edits.get(field.name);
  if (!edit || edit.finished || edit.fault) return;
  keep(edit, { finished: true });
  send();
}

/** Post the finished edits. A row waits for its previous post, whose reply brings new stamps. */
export function send() {
  const busy = new Set(listPosts().flatMap((entry) => entry.meta));
  const ready = [...edits.values()].filter((edit) => edit.finished && !edit.fault && !busy.has(keyOf(edit)));
  const keys = [...new Set(ready.map(keyOf))];
  // One post at a time, because a reply may move the worksheet to a new draft.
  const inSequence = dom.main.hasAttribute("data-may-move");
  while (keys.length && !(inSequence && isSending())) post(keys.splice(0, ROWS_PER_POST));
  paint();
}

function post(keys) {
  // Refused cells go along, as they may need this one: changed points need their reason.
  const rows = new Set(keys);
  const batch = [...edits.values()].filter((edit) => edit.finished && rows.has(keyOf(edit)));
  const fields = { drawn: Math.min(...batch.map((edit) => edit.drawn ?? dom.drawn)) };
  for (const edit of batch) {
    fields[edit.name] = edit.value;
    fields[edit.name.replace("v.", "s.")] = edit.seen;
    if (edit.confirmed) fields[`sure.${keyOf(edit)}`] = "1";
  }
  const entry = outbox.enqueue({ topic: TOPIC, url: dom.gridUrl(), fields, meta: keys });
  for (const edit of batch) keep(edit, { entry: entry.id, fault: null });
}

function receive(entry, reply) {
  if (entry.url !== dom.gridUrl()) return;
  const carried = [...edits.values()].filter((edit) => edit.entry === entry.id);
  const patch = [200, 422].includes(reply?.status) && JSON.parse(reply.text);
  outbox.discard(entry);
  for (const edit of carried) {
    // Without a reply another tab has posted it; posting it again tells how that went.
    const fault = patch ? patch.faults[keyOf(edit)] : reply && { why: reply.text, kind: "failed" };
    if (patch && !fault) revert(edit);
    else keep(edit, { entry: null, fault });
  }
  if (patch) adopt(patch, entry.fields);
  // Insisting replaces the value that the conflict names, and no later one.
  for (const edit of carried.filter((each) => each.fault?.kind === "conflict")) {
    edit.theirs = dom.stampOf(dom.findField(edit.name)).value;
  }
  send();
}

function adopt(patch, posted) {
  dom.mergePatch(patch, isEdited);
  // Text typed while the post was under way replaces the person's own value: that is no conflict.
  // A post that was repeated reports its own value as replaced, so its `seen` counts too.
  for (const [cell, stamp] of Object.entries(patch.replaced)) {
    const edit = edits.get(`v.${cell}`);
    if (edit && [stamp, posted[`s.${cell}`]].includes(edit.seen)) keep(edit, { seen: dom.stampOf(dom.findField(edit.name)).value });
  }
  if (patch.url === dom.gridUrl()) return;
  const unsaved = [...edits.values()];
  unsaved.forEach(forget);
  dom.form.setAttribute("action", patch.url);
  history.replaceState(null, "", patch.url);
  for (const edit of unsaved) keep(edit);
}

function revert(edit) {
  const field = dom.findField(edit.name);
  forget(edit);
  if (field) dom.showValue(field, dom.savedValue(field));
}

/** Give up what was typed into these fields, unless it has been posted. */
export function discard(names) {
  for (const edit of names.map((name) => edits.get(name))) if (edit && !edit.entry) revert(edit);
  paint();
}

function insist(key, { kind }) {
  for (const edit of editsOf(key)) {
    if (kind === "conflict") edit.seen = edit.theirs ?? edit.seen;
    keep(edit, { drawn: dom.drawn, finished: true, fault: null, confirmed: edit.confirmed || kind === "doubt" });
  }
  send();
}

function correct(key, { cell, value }) {
  const field = dom.findField(`v.${key}.${cell}`);
  dom.showValue(field, value);
  record(field, true);
  send();
}

function paintRow(key, fault) {
  const row = dom.rows.get(key);
  const id = `fault-${key}`;
  const fields = dom.fieldsOf(row);
  for (const field of fields) {
    const isFaulty = Boolean(fault) && isEdited(field.name);
    field.setAttribute("aria-invalid", isFaulty);
    field.setAttribute("aria-describedby", isFaulty ? id : "");
  }
  const shown = document.getElementById(id);
  const text = fault && `${words.notSaved} ${fault.why} `;
  if (shown?.firstChild.data === text && shown.correction === fault.correction) return;
  shown?.remove();
  if (!fault) return;
  const note = dom.make("div", { id, className: "fault", correction: fault.correction }, text);
  if (fault.correction) note.append(dom.makeButton(fault.correction.label, () => correct(key, fault.correction)));
  if (["doubt", "conflict", "unfinished", "failed"].includes(fault.kind)) note.append(dom.makeButton(words.insist, () => insist(key, fault)));
  if (fault.kind !== "waiting") note.append(dom.makeButton(words.discard, () => discard(fields.map((field) => field.name))));
  row.querySelector(".name").append(note);
}

/** Mark the rows that are not saved, and list the edits whose field is gone. */
export function paint() {
  const waiting = isWaiting() && { why: words.waiting, kind: "waiting" };
  const faults = new Map();
  const stranded = document.getElementById("stranded");
  stranded.textContent = "";
  for (const edit of edits.values()) {
    const fault = edit.fault || (edit.finished && waiting);
    if (!dom.findField(edit.name)) {
      const text = `${words.notSaved} ${edit.label} “${edit.value}”. ${words.stranded} `;
      stranded.append(dom.make("p", { className: "fault" }, text, dom.makeButton(words.discard, () => discard([edit.name]))));
    } else if (fault) faults.set(keyOf(edit), fault);
  }
  for (const key of new Set([...marked, ...faults.keys()])) paintRow(key, faults.get(key));
  marked = new Set(faults.keys());
  const unsaved = faults.size + stranded.children.length + dom.main.querySelectorAll(".upload.fault").length;
  if (!unsaved) document.getElementById("held").hidden = true;
  const status = document.getElementById("saving");
  status.className = unsaved ? "bad" : "";
  if (unsaved) status.textContent = words.unsaved.replace("{}", unsaved);
  else if (isSending() || dom.main.querySelector(".upload")) status.textContent = words.saving;
  else status.textContent = edits.size ? "" : words.saved;
}

/** Unmark the cells that another tab has saved or discarded. */
function dropSettled() {
  const isSettled = (edit) => edit.fault && edit.stored && !storage.read(folder() + edit.name);
  discard([...edits.values()].filter(isSettled).map((edit) => edit.name));
}

/** Bring back what an earlier visit left unsaved, and start saving. */
export function start() {
  const posts = new Map(listPosts().map((entry) => [entry.id, entry]));
  for (const edit of storage.list(folder()).map(storage.read).filter(Boolean)) {
    const field = dom.findField(edit.name);
    if (edit.entry && !posts.has(edit.entry)) forget(edit); // another page has delivered it
    else {
      keep(edit, { fault: edit.finished ? edit.fault : { why: words.unfinished, kind: "unfinished" } });
      // The colleague's value may have changed again since the conflict was shown.
      if (edit.fault?.kind === "conflict") edit.fault = null;
      if (field) dom.showValue(field, edit.value);
    }
  }
  for (const entry of posts.values()) if (entry.state === "refused") outbox.discard(entry);
  outbox.watch(TOPIC, { onChange: paint, onReply: receive });
  storage.warnBeforeLeaving(wouldBeLost);
  addEventListener("storage", dropSettled);
  send();
}
