// The panel beside the worksheet, and the files that are added to a row.

import { drawn, fillWith, gridUrl, main, make, makeButton, mergePatch, rowOf, rows, words } from "./grid-dom.js";
import { isEdited, paint } from "./grid-edits.js";
import { request } from "./http.js";
import * as outbox from "./outbox.js";

const TOPIC = `files${gridUrl()}`;
const panel = document.getElementById("detail");
const [about, evidence] = panel.querySelectorAll("div");
const picker = panel.querySelector("input");
let current = null;

const urlOf = (row) => `${gridUrl()}/muc/${row.dataset.key}`;
export const hasUnsentFiles = () => outbox.entries(TOPIC).length > 0;

export async function showDetail(row) {
  if (row !== current) about.textContent = evidence.textContent = ""; // never another item's evidence
  current?.classList.remove("selected-row");
  current = row;
  row.classList.add("selected-row");
  panel.hidden = false;
  document.body.classList.add("beside-evidence");
  picker.parentElement.hidden = !row.hasAttribute("data-files");
  const reply = await request(urlOf(row));
  if (row !== current) return;
  if (reply.status !== 200) {
    about.textContent = words.noDetail;
    return;
  }
  const fresh = make("template", { innerHTML: reply.text }).content.children;
  [about, evidence].forEach((part, index) => fillWith(part, fresh[index]));
}

/** Let an open panel follow the cursor. */
export function followRow(row) {
  if (current && row !== current && !row.matches(".heading")) showDetail(row);
}

export const refreshDetail = () => current && showDetail(current);

export function closeDetail() {
  const row = current;
  current = null;
  panel.hidden = true;
  document.body.classList.remove("beside-evidence");
  row.classList.remove("selected-row");
  row.querySelector("a")?.focus();
}

function addFiles(row, files) {
  [...files].forEach((file, index) => {
    const meta = { key: row.dataset.key, index, count: files.length };
    outbox.enqueue({ topic: TOPIC, url: urlOf(row), fields: { drawn }, file, meta });
  });
}

function drawUpload(entry) {
  const { index, count } = entry.meta;
  if (entry.state === "sending") {
    const label = words.sendingFiles.replace("{}", `${index + 1}/${count}`);
    return make("label", { className: "upload" }, make("progress", { max: count, value: index + entry.progress }), label);
  }
  const why = entry.state === "waiting" ? words.waiting : entry.reply.text || words.fileLost;
  const discard = makeButton(words.discard, () => {
    outbox.discard(entry);
    paintUploads();
  });
  return make("div", { className: "upload fault" }, `${words.notSaved} ${entry.fileName}: ${why} `, discard);
}

function paintUploads() {
  for (const shown of main.querySelectorAll(".upload")) shown.remove();
  for (const entry of outbox.entries(TOPIC)) {
    const column = entry.state === "sending" ? ".evidence" : ".name";
    const place = rows.get(entry.meta.key)?.querySelector(column) ?? document.getElementById("summary");
    if (!place.querySelector("progress")) place.append(drawUpload(entry));
  }
  paint();
}

function receive(entry, reply) {
  if (reply?.status === 200) mergePatch(JSON.parse(reply.text), isEdited);
  if (current?.dataset.key === entry.meta.key) refreshDetail();
  paintUploads();
}

function handleDrag(event) {
  if (!event.dataTransfer.types.includes("Files")) return;
  event.preventDefault(); // also beside the rows, or the browser would leave for the file
  main.querySelector(".dropping")?.classList.remove("dropping");
  const row = panel.contains(event.target) ? current : rowOf(event.target);
  if (!row?.hasAttribute("data-files")) event.dataTransfer.dropEffect = "none";
  else if (event.type === "dragover") row.classList.add("dropping");
  else if (event.type === "drop") addFiles(row, event.dataTransfer.files);
}

for (const type of ["dragover", "dragleave", "drop"]) document.body.addEventListener(type, handleDrag);
panel.addEventListener("keydown", (event) => event.key === "Escape" && closeDetail());
picker.addEventListener("change", () => {
  addFiles(current, picker.files);
  picker.value = "";
});
outbox.watch(TOPIC, { onChange: paintUploads, onReply: receive });
paintUploads();
