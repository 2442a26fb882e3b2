// A column pasted from a spreadsheet. Nothing tells whether it includes heading rows, so the
// likeliest alignment is shown value by value and saved only once the person agrees. The server
// reads the answers of a sheet, so that a number means here what it means in the chat.

import { FIELD, form, gridUrl, make, rowOf, showValue, words } from "./grid-dom.js";
import { record, send } from "./grid-edits.js";

const panel = document.getElementById("paste");
const { alignment, column, meaning, apply } = panel.elements;
let pairs = [];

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

const isReadByServer = (field) => field.closest("td").className === panel.dataset.column;

/** For each alignment, the places that the pasted lines would go to. */
function listAlignments(start, pasted) {
  const selector = start.name.endsWith(".target") ? `${FIELD}[name$=".target"]` : `.${start.closest("td").className} ${FIELD}`;
  const all = [...form.querySelectorAll("tbody tr")].map((line) => ({
    // An item that has only counts below it takes its points in the first of them.
    field: (isReadByServer(start) && line.querySelector("th") ? rowOf(line) : line).querySelector(selector),
    hasCell: Boolean(line.querySelector(selector)),
    code: line.querySelector("th")?.textContent,
    name: (line.querySelector(".name span, .name textarea") ?? line.cells[0]).textContent,
    isHeading: rowOf(line).matches(".heading"),
  }));
  const byCode = new Map(all.filter((place) => place.code).map((place) => [fold(place.code), place]));
  const first = all.findIndex((place) => place.hasCell && place.field === start);
  const item = all.findIndex((place) => place.field === start);
  // A heading has no cell to click, so a column copied from its top begins above the cursor.
  const findTop = (from) => {
    let top = from;
    while (all[top - 1]?.isHeading && pasted[from - top]?.[column.value] === "") top -= 1;
    return top;
  };
  return {
    codes: pasted.map((cells) => cells.length > 1 && byCode.get(fold(cells[0]))),
    lines: all.slice(findTop(first)),
    rows: all.slice(findTop(item)).filter((place) => place.code),
    items: all.slice(item).filter((place) => place.code && !place.isHeading),
    cells: all.slice(first).filter((place) => place.hasCell),
  };
}

function guessAlignment(alignments, values) {
  if (alignments.codes.some(Boolean)) return "codes";
  // An item's points and its first count would go to the same cell.
  const fits = (places, n) => places[n]?.field && !(values[n + 1] && places[n + 1]?.field === places[n].field);
  const countMisfits = (places) =>
    places.length === values.length ? -1 : values.filter((value, n) => value && !fits(places, n)).length;
  return ["lines", "rows", "items", "cells"].sort((a, b) => countMisfits(alignments[a]) - countMisfits(alignments[b]))[0];
}

const keyOf = ({ place }) => rowOf(place.field).dataset.key;
const isItemLine = ({ place }) => place.code && !place.field.name.endsWith(".target");

/** Give each row's pair its `readings`: one, or the result and the points. */
async function fetchReadings(pairs) {
  const fields = pairs.map((pair) => [isItemLine(pair) ? `v.${keyOf(pair)}.item` : pair.place.field.name, pair.value]);
  const reply = await fetch(`${gridUrl()}/dan`, { method: "POST", body: new URLSearchParams(fields), headers: { "X-Fragment": "1" } });
  const byRow = await reply.json();
  for (const pair of pairs) {
    pair.readings = byRow[keyOf(pair)];
    delete byRow[keyOf(pair)];
  }
}

const isAmbiguous = (pair) => pair.readings?.length > 1;
const listMeant = ({ readings = [] }) => ({ results: readings.slice(0, 1), points: readings.slice(-1) })[meaning.value] ?? readings;

function drawPair(pair) {
  const { value, place } = pair;
  const label = place ? `${place.code ?? ""} ${place.name}` : "–";
  const shown = listMeant(pair).map((reading) => reading.label).join(` ${words.or} `) || value;
  const cell = place?.field ? make("b", {}, shown) : make("span", { className: "fault" }, `${value}: ${words.skipped}`);
  return make("tr", {}, make("td", {}, label), make("td", { className: pair.readings ? "" : "number" }, cell));
}

function showPanel(isShown) {
  panel.hidden = !isShown;
  document.body.classList.toggle("pasting", isShown);
}

function preview(start, pasted) {
  const width = pasted.reduce((most, cells) => Math.max(most, cells.length), 0);
  const readValues = () => pasted.map((cells) => cells[column.value] ?? "");
  let filled = [];
  let isRead = false;
  column.length = 0;
  for (let n = 0; n < width; n += 1) column.add(new Option(n + 1, n, false, true));
  column.parentElement.hidden = width === 1;
  alignment.value = guessAlignment(listAlignments(start, pasted), readValues());
  meaning.value = "";
  const draw = (...lines) => panel.lastElementChild.replaceWith(make("table", { className: "table" }, ...lines));
  const align = async () => {
    const places = listAlignments(start, pasted)[alignment.value];
    filled = readValues().map((value, n) => ({ value, place: places[n] })).filter(({ value }) => value);
    const asked = filled.filter(({ place }) => place?.field);
    pairs = asked;
    isRead = false;
    apply.textContent = "…";
    draw();
    const hasFailed = isReadByServer(start) && (await fetchReadings(asked).then(() => false, () => true));
    if (asked !== pairs) return; // a later paste or alignment has overtaken this one
    isRead = !hasFailed;
    meaning.required = pairs.some(isAmbiguous);
    meaning.parentElement.hidden = !meaning.required;
    apply.textContent = words.pasteCount.replace("{}", pairs.length);
    draw(...(isRead ? filled.map(drawPair) : [make("caption", { className: "fault" }, `${words.notSaved} ${words.pressAgain}`)]));
  };
  panel.onchange = (event) => (event.target === meaning ? draw(...filled.map(drawPair)) : align());
  panel.onreset = () => {
    showPanel(false);
    start.focus();
  };
  panel.onsubmit = (event) => {
    event.preventDefault();
    if (!isRead) return align();
    for (const pair of pairs) {
      showValue(pair.place.field, listMeant(pair)[0]?.value || pair.value);
      record(pair.place.field, true, isAmbiguous(pair));
    }
    send();
    panel.reset();
  };
  align();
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
