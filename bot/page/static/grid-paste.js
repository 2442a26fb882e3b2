// A column pasted from a spreadsheet. Nothing tells whether it includes heading rows, so the
// likeliest alignment is shown value by value and saved only once the person agrees.

import { FIELD, form, make, rowOf, showValue, words } from "./grid-dom.js";
import { record, send } from "./grid-edits.js";

const panel = document.getElementById("paste");
const { alignment, column, apply } = panel.elements;

/** Split tab-separated text into lines of cells. A quoted cell may hold tabs and line breaks. */
export function parseTable(text) {
  const cells = /(?:"((?:[^"]|"")*)"|([^\t\n]*))(\t|\n)/gy;
  const lines = [[]];
  for (const [, quoted, bare, end] of text.replace(/\r\n?/g, "\n").replace(/\n?$/, "\n").matchAll(cells)) {
    lines[lines.length - 1].push((quoted?.replace(/""/g, '"') ?? bare).trim());
    if (end === "\n") lines.push([]);
  }
  return lines.slice(0, -1);
}

const fold = (text) => text.normalize("NFC").toLowerCase().replace(/\.$/, "");

/** For each alignment, the places that the pasted lines would go to. */
function listAlignments(start, pasted) {
  const selector = start.name.endsWith(".target") ? `${FIELD}[name$=".target"]` : `.${start.closest("td").className} ${FIELD}`;
  const all = [...form.querySelectorAll("tbody tr")].map((line) => ({
    field: line.querySelector(selector),
    code: line.querySelector("th")?.textContent,
    name: (line.querySelector(".name span, .name textarea") ?? line.cells[0]).textContent,
    isHeading: rowOf(line).matches(".heading"),
  }));
  const byCode = new Map(all.filter((place) => place.code).map((place) => [fold(place.code), place]));
  const first = all.findIndex((place) => place.field === start);
  // A heading has no cell to click, so a column copied from its top begins above the cursor.
  let top = first;
  while (all[top - 1]?.isHeading && pasted[first - top]?.[column.value] === "") top -= 1;
  return {
    codes: pasted.map((cells) => cells.length > 1 && byCode.get(fold(cells[0]))),
    lines: all.slice(top),
    rows: all.slice(top).filter((place) => place.code),
    items: all.slice(first).filter((place) => place.code && !place.isHeading),
    cells: all.slice(first).filter((place) => place.field),
  };
}

function guessAlignment(alignments, values) {
  if (alignments.codes.some(Boolean)) return "codes";
  const countMisfits = (places) =>
    places.length === values.length ? -1 : values.filter((value, n) => value && !places[n]?.field).length;
  return ["lines", "rows", "items", "cells"].sort((a, b) => countMisfits(alignments[a]) - countMisfits(alignments[b]))[0];
}

function findChoice(field, text) {
  const options = [...(field?.options ?? [])];
  return options.find((option) => fold(option.text) === fold(text)) ?? options.find((option) => option.value === text);
}

function drawPair({ value, place }) {
  const label = place ? `${place.code ?? ""} ${place.name}` : "–";
  const shown = findChoice(place?.field, value)?.text ?? value;
  const cell = place?.field ? make("b", {}, shown) : make("span", { className: "fault" }, `${value}: ${words.skipped}`);
  return make("tr", {}, make("td", {}, label), make("td", { className: "number" }, cell));
}

function showPanel(isShown) {
  panel.hidden = !isShown;
  document.body.classList.toggle("pasting", isShown);
}

function preview(start, pasted) {
  const width = pasted.reduce((most, cells) => Math.max(most, cells.length), 0);
  const readValues = () => pasted.map((cells) => cells[column.value] ?? "");
  let pairs = [];
  column.length = 0;
  for (let n = 0; n < width; n += 1) column.add(new Option(n + 1, n, false, true));
  column.parentElement.hidden = width === 1;
  alignment.value = guessAlignment(listAlignments(start, pasted), readValues());
  panel.onchange = () => {
    const places = listAlignments(start, pasted)[alignment.value];
    const filled = readValues().map((value, n) => ({ value, place: places[n] })).filter(({ value }) => value);
    pairs = filled.filter(({ place }) => place?.field);
    panel.lastElementChild.replaceWith(make("table", { className: "table" }, ...filled.map(drawPair)));
    apply.textContent = words.pasteCount.replace("{}", pairs.length);
  };
  panel.onreset = () => {
    showPanel(false);
    start.focus();
  };
  panel.onsubmit = (event) => {
    event.preventDefault();
    for (const { value, place: { field } } of pairs) {
      showValue(field, findChoice(field, value)?.value ?? value);
      record(field, true);
    }
    send();
    panel.reset();
  };
  panel.onchange();
  showPanel(true);
  apply.focus();
}

document.addEventListener("paste", (event) => {
  const field = document.activeElement;
  if (!field.matches(FIELD)) return;
  const pasted = parseTable(event.clipboardData.getData("text/plain"));
  const isProse = field.matches("textarea") && !/<table/i.test(event.clipboardData.getData("text/html"));
  if (isProse || (pasted.flat().length < 2 && !field.options)) return;
  event.preventDefault();
  preview(field, pasted);
});
panel.addEventListener("keydown", (event) => event.key === "Escape" && panel.reset());
