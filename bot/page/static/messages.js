// Sends the chat's texts and files through the outbox, and shows what became of each.

import { dropDraft, keepDraft } from "./drafts.js";
import { isNavigating, visit } from "./navigation.js";
import { removeNote, showNote } from "./notes.js";
import { annotate, discard, enqueue, entries, FILE_LOST, watch } from "./outbox.js";
import { announce, findFields, isTyping, parse, questionOf, readWords, show, talk } from "./screen.js";

const TOPIC = "chat";
const delayed = new WeakSet();

const listUnsent = () => entries(TOPIC).filter((entry) => entry.state !== "refused");
const isForThisScreen = (entry) => entry.meta.question === questionOf();
const isBallot = (root) => root.querySelector('[data-private] #card [value^="ballot.tap:"]') !== null;

export const isSending = () => listUnsent().some((entry) => entry.state === "sending");

/** Read a form, together with the hidden fields that tie it to its question. */
export function readMessage(form) {
  const fields = Object.fromEntries([...new FormData(form)].filter(([, value]) => typeof value === "string"));
  const { url, fileHint } = talk().dataset;
  const labels = Object.fromEntries([...form.querySelectorAll("select")].map((each) => [each.name, readWords(each)]));
  return { fields, meta: { question: questionOf(), url, fileHint, labels } };
}

export function sendMessage(message, file) {
  const last = listUnsent().pop();
  if (!file && JSON.stringify(last?.fields) === JSON.stringify(message.fields)) return; // a double tap
  enqueue({ topic: TOPIC, url: "/gui", ...message, file });
  announce("page:busy");
}

function forget(entry) {
  discard(entry);
  removeNote(entry.id);
}

/** Turn a refused message back into a draft, if its fields are there and hold nothing newer. */
function putBack(entry) {
  const fields = findFields().filter((field) => field.name in entry.fields);
  if (!isForThisScreen(entry) || !fields.length || fields.some((field) => field.matches("[data-unsaved]"))) return;
  for (const field of fields) {
    field.value = entry.fields[field.name];
    field.dataset.refused = field.value;
    keepDraft(field, { always: field.value !== "" });
  }
  forget(entry);
}

function describe(entry, detail = entry.reply?.outcome ? entry.reply.text : "") {
  if (entry.state === "waiting") delayed.add(entry);
  const typed = Object.entries(entry.fields).filter(([name]) => name === "text" || name.startsWith("line."));
  showNote(entry.id, entry.reply === FILE_LOST ? "file-lost" : entry.state, {
    text: [entry.fileName, ...typed.map(([name, value]) => entry.meta.labels?.[name] ?? value)].filter(Boolean).join(" · "),
    detail: detail || (entry.fileName && entry.state !== "refused" && entry.meta.fileHint) || "",
    progress: entry.fileName && entry.state === "sending" ? entry.progress : undefined,
    actions: { discard: () => forget(entry), open: () => visit(entry.meta.url).then(() => putBack(entry)) },
  });
}

/** A reply must not pull the reader away from what they have gone on to do. */
function mayShowReply(entry) {
  if (!isForThisScreen(entry) || isNavigating() || listUnsent().some(isForThisScreen)) return false;
  return !(isTyping() && (delayed.has(entry) || entry.fileName));
}

/** Once a question is answered and left behind, a mistyped earlier answer to it needs no warning. */
function forgetCorrected(accepted) {
  for (const entry of entries(TOPIC)) {
    const isEarlierTry = entry.id < accepted.id && entry.meta.question === accepted.meta.question;
    if (isEarlierTry && entry.state === "refused" && !entry.fileName) forget(entry);
  }
}

/** Below a vote's receipt, “That message does not count as a vote” would seem to be about the vote. */
function forgetAttemptedVotes() {
  for (const entry of entries(TOPIC)) if (entry.meta.ledToBallot) forget(entry);
}

function onReply(entry, reply) {
  const refused = reply && entry.state === "refused";
  const fresh = reply?.isFragment && parse(reply.text);
  if (!refused) removeNote(entry.id);
  else if (fresh) describe(entry, fresh.querySelector('#log [role="alert"]')?.textContent);
  if (refused && fresh && !entry.fileName && isBallot(fresh)) annotate(entry, { ledToBallot: true });
  if (!refused && fresh && questionOf(fresh) !== entry.meta.question) forgetCorrected(entry);
  if (!fresh || !mayShowReply(entry)) return;
  // A fast typist is into the next answer before its question appears.
  const typedAhead = document.querySelector("#text[data-unsaved]:focus");
  if (typedAhead) dropDraft(typedAhead);
  show(fresh, { typedAhead });
  if (refused) putBack(entry);
}

export function startMessages() {
  watch(TOPIC, { onChange: describe, onReply });
  document.addEventListener("page:voting", forgetAttemptedVotes);
  for (const entry of entries(TOPIC)) describe(entry);
}
