// The worksheet: keyboard, clicks, and colleagues' changes. Without this it is a plain form.

import { readBadge, updateBadge } from "./badge.js";
import { closeDetail, followRow, hasUnsentFiles, refreshDetail, showDetail } from "./grid-detail.js";
import { drawn, FIELD, fieldsOf, findField, form, gridUrl, main, make, mergePatch, rowOf, rows, showValue, words } from "./grid-dom.js";
import * as edits from "./grid-edits.js";
import { pause, request } from "./http.js";
import { flush, watch } from "./outbox.js";
import { person } from "./storage.js";

const REST_MS = 500;
const RETRY_MS = 3000;
const HELD_MS = 70000; // the server answers within 50 s; a dead connection never does
const ROWS_PER_REQUEST = 200;
const IDLE_MS = 2000;
let ballot = main.dataset.ballot;
let lastTouched = -Infinity;
let held = null;

const finishField = ({ target }) => edits.finish(target);

function moveFocus(field, fields, step) {
  const next = fields[fields.indexOf(field) + step];
  edits.finish(field);
  next?.focus();
  if (next?.matches("input")) next.select();
}

/** Choose by number, as in the chat. Where no choice has that value, it counts from the top. */
function chooseByNumber(field, digit) {
  const option = [...field.options].find(({ value }) => value === digit) ?? (digit !== "0" && field.options[Number(digit)]);
  if (!option) return false;
  field.value = option.value;
  edits.record(field, true);
  edits.send();
  return true;
}

function handleKey(event) {
  const { target: field, key } = event;
  if (!field.matches(FIELD) || event.isComposing || event.altKey || event.ctrlKey || event.metaKey) return;
  const isText = field.matches("textarea");
  if (event.shiftKey && (isText || key !== "Enter")) return;
  const step = ["ArrowUp", "ArrowLeft"].includes(key) || event.shiftKey ? -1 : 1;
  const isAtEdge = field.options || (step < 0 ? field.selectionEnd === 0 : field.selectionStart === field.value.length);
  if (key === "Escape") {
    edits.discard([field.name]);
  } else if (key === "Enter" || (["ArrowUp", "ArrowDown"].includes(key) && (!isText || isAtEdge))) {
    moveFocus(field, [...form.querySelectorAll(`.${field.closest("td").className} ${FIELD}`)], step);
  } else if (["ArrowLeft", "ArrowRight"].includes(key) && isAtEdge) {
    moveFocus(field, fieldsOf(field.closest("tr")), step);
  } else if (!(field.options && /^\d$/.test(key) && chooseByNumber(field, key))) return;
  event.preventDefault();
}

async function finishSaving() {
  edits.finish(document.activeElement);
  main.setAttribute("aria-busy", "true");
  do {
    await flush();
    await pause(0); // a reply may release edits that waited for it
  } while (edits.isSending() && !edits.isWaiting());
  main.removeAttribute("aria-busy");
}

function pointToUnsaved() {
  document.getElementById("held").hidden = false;
  (form.querySelector('[aria-invalid="true"]') ?? main.querySelector(".fault button"))?.focus();
}

/** Post a row's button after the cells typed before it. Unlike a cell, it is never sent later. */
async function press(button) {
  const body = new FormData();
  body.set("press", button.value);
  body.set("person", person);
  body.set("drawn", drawn);
  const row = rowOf(button);
  await finishSaving();
  if (edits.hasUnsaved()) return pointToUnsaved();
  const reply = await request(gridUrl(), body);
  const patch = [200, 422].includes(reply.status) && JSON.parse(reply.text);
  if (patch) mergePatch(patch, edits.isEdited);
  edits.paint();
  const failure = reply.status === 403 ? reply.text : words.pressAgain;
  const why = patch ? patch.faults[row.dataset.key]?.why : failure;
  row.querySelector(".presses .wrong")?.remove();
  if (why) row.querySelector(".presses").append(make("small", { className: "wrong", role: "alert" }, `${words.notSaved} ${why}`));
}

/** Let the server read what is more than one cell. It names the cells to fill, or a preview. */
async function paste(event) {
  const field = document.activeElement;
  if (!field.matches(FIELD)) return;
  const text = event.clipboardData.getData("text/plain");
  const hasCells = field.matches("textarea") ? /<td[^]*<td/i.test(event.clipboardData.getData("text/html")) : /[\t\n]/.test(text.replace(/\r?\n$/, ""));
  if (!text.trim() || !(hasCells || field.options)) return;
  event.preventDefault();
  const note = document.getElementById("unpasted");
  note.hidden = true;
  await finishSaving();
  main.setAttribute("aria-busy", "true");
  const reply = await request(`${gridUrl()}/chep`, new URLSearchParams({ field: field.name, text, person, drawn }));
  main.removeAttribute("aria-busy");
  const { fields, url, why } = reply.status === 200 ? JSON.parse(reply.text) : { why: reply.outcome && reply.text };
  if (url) return location.assign(url);
  for (const [name, value] of Object.entries(fields ?? {})) {
    showValue(findField(name), value);
    edits.record(findField(name), true);
  }
  edits.send();
  note.textContent = why ? `${words.notPasted} ${why}` : `${words.notSaved} ${words.pressAgain}`;
  note.hidden = Boolean(fields);
}

/** Follow a button of the summary once everything is sent. Handing in also needs it accepted. */
async function leave(button) {
  await finishSaving();
  if (button.matches(".primary") && (edits.hasUnsaved() || hasUnsentFiles())) {
    pointToUnsaved();
  } else {
    // The replies may have redrawn the button with another address.
    location.assign((main.querySelector(`[name="next"][value="${button.value}"]`) ?? button).dataset.url);
  }
}

const ACTIONS = {
  leave,
  press,
  close: closeDetail,
  open(link) {
    showDetail(rowOf(link));
    document.getElementById("detail").focus();
  },
  accept(button) {
    const field = button.closest("td").querySelector(FIELD);
    field.value = button.value;
    field.focus();
    edits.record(field, true);
    edits.send();
  },
};

function handleClick(event) {
  const control = event.target.closest("[data-do]");
  if (control) {
    event.preventDefault();
    ACTIONS[control.dataset.do](control);
  } else if (rowOf(event.target)) followRow(rowOf(event.target));
}

const isBusy = () =>
  performance.now() - lastTouched < IDLE_MS || edits.isSending() || edits.wouldBeLost() || hasUnsentFiles() || main.hasAttribute("aria-busy");

/** Open a new ballot at the first pause. A half-typed cell is not saved; it comes back marked. */
async function bringUpVote(url) {
  while (url === ballot && isBusy()) await pause(REST_MS);
  if (url !== ballot) return;
  form.removeEventListener("focusout", finishField);
  location.assign(url);
}

/** Point to the ballot that waits; one that has just opened also comes up by itself. */
function showVote(url) {
  const isNew = url && url !== ballot;
  ballot = url;
  if (isNew) bringUpVote(url);
  const line = document.getElementById("vote");
  line.querySelector("button").dataset.url = url;
  line.hidden = !url;
}

/** Ask for news. The server holds the request while the revision, ballot and badge are current. */
async function waitForNews(seen) {
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), HELD_MS);
  held = { url: gridUrl(), controller };
  try {
    const { ticket } = main.dataset;
    const query = new URLSearchParams({ seen, ballot, unread: readBadge(), ticket, drawn });
    const reply = await fetch(`${held.url}/moi?${query}`, { signal: controller.signal, headers: { "X-Fragment": "1" } });
    if ([401, 403].includes(reply.status)) location.reload();
    // A cell that was saved meanwhile has brought a newer one.
    if (main.dataset.ticket === ticket) main.dataset.ticket = reply.headers.get("X-Ticket") ?? ticket;
    if (reply.ok) showVote(reply.headers.get("X-Follow") ?? "");
    if (reply.ok) updateBadge(Number(reply.headers.get("X-Unread")));
    if (reply.status === 200) return await reply.json();
    if (!reply.ok || reply.headers.has("Retry-After")) await pause(RETRY_MS);
  } catch {
    if (!controller.signal.aborted) await pause(RETRY_MS);
  } finally {
    clearTimeout(timer);
  }
  return null;
}

async function fetchChanges() {
  const seen = form.dataset.revision;
  const news = await waitForNews(seen);
  if (!news) return;
  const { revision, stamps } = news;
  const keys = Object.keys(stamps);
  if (keys.length !== rows.size || !keys.every((key) => rows.has(key))) {
    location.reload();
    return;
  }
  const changed = keys.filter((key) => rows.get(key).dataset.stamp !== stamps[key]);
  const fresh = await request(`${gridUrl()}/dong?keys=${changed.slice(0, ROWS_PER_REQUEST)}`);
  // A save in between may have brought newer rows than these.
  if (fresh.status !== 200 || edits.isSending() || form.dataset.revision !== seen) return;
  mergePatch(JSON.parse(fresh.text), edits.isEdited);
  if (changed.length <= ROWS_PER_REQUEST) form.dataset.revision = revision;
  for (const row of changed.map((key) => rows.get(key))) {
    row.animate({ backgroundColor: ["var(--waiting-tint)", "transparent"] }, 2500);
    if (row.matches(".selected-row")) refreshDetail();
  }
  edits.paint();
}

async function followColleagues() {
  for (const name of ["online", "visibilitychange"]) addEventListener(name, () => held?.controller.abort());
  // A saved cell may move the worksheet to a new draft, of which the held request knows nothing.
  watch("grid", { onReply: () => pause(0).then(() => held?.url !== gridUrl() && held?.controller.abort()) });
  for (;;) {
    const rest = pause(document.hidden ? HELD_MS : REST_MS);
    if (!document.hidden && !edits.isSending()) await fetchChanges().catch(console.error);
    await rest;
  }
}

form.addEventListener("keydown", handleKey);
form.addEventListener("input", ({ target }) => {
  edits.record(target, target.matches("select"));
  edits.send();
});
form.addEventListener("focusout", finishField);
document.addEventListener("paste", paste);
for (const name of ["keydown", "input", "pointerdown"]) main.addEventListener(name, () => (lastTouched = performance.now()));
form.addEventListener("focusin", ({ target }) => rowOf(target) && followRow(rowOf(target)));
form.addEventListener("submit", (event) => event.preventDefault());
main.addEventListener("click", handleClick);
// Taking the focus would save a cell, and redraw the button between the press and the release.
form.addEventListener("mousedown", (event) => event.target.matches('[name="press"]') && event.preventDefault());
// An open panel names the row's values, and its links carry the table's stamp.
watch("grid", { onReply: () => main.hasAttribute("data-may-move") && pause(0).then(refreshDetail) });
main.classList.add("scripted");
edits.start();
showVote(ballot);
const firstItem = form.querySelector("tbody:not(.heading)");
// The panel takes room from the rows, so it opens by itself only if some row counts files.
const hasEvidence = [...form.querySelectorAll("td.evidence a")].some((link) => /\d/.test(link.textContent ?? ""));
if (firstItem && hasEvidence && main.hasAttribute("data-opens-detail")) showDetail(firstItem);
followColleagues();
