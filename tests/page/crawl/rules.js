// The rules of the design that can be measured on a screen.

const MENU_LIMIT = 8;

/** @param {string} selector */
const findShown = (selector) =>
  [...document.querySelectorAll(`#card :is(${selector})`)].filter((element) => element.checkVisibility());

/** @param {Element} element */
// biome-ignore lint/performance/useDomNodeTextContent: only what is rendered counts
const readLines = (element) => /** @type {HTMLElement} */ (element).innerText.split("\n");

/** @param {Element} element */
const readWords = (element) => readLines(element).join(" ").trim();

/** The buttons apart from answers, the rows of a list or of a conference's programme, and paging. */
const listChoices = () =>
  findShown(".button, button.item, a.item").filter(
    (button) => !button.matches(".choice, .option, .offer, li > .item, .notice *, .list > [value^='chair.']") && !/^‹ | ›$/.test(readWords(button)),
  );

function findLongMenu() {
  const plainRows = findShown("li > button.item:not(.ticks)").filter((row) => row.children.length === 1);
  const count = Math.max(listChoices().length, plainRows.length);
  return count > MENU_LIMIT && `a menu of ${count} choices`;
}

function findBareNumbers() {
  const numbers = listChoices().map(readWords).filter((label) => /^\P{L}*\d\P{L}*$/u.test(label));
  return numbers.length > 2 && `bare numbers: ${numbers.join(" ")}`;
}

function findDrawing() {
  const sign = findShown("#card > *").map(readWords).join("").match(/[─-◿☐-☒⬜⬛≠]/u);
  return (sign !== null || findShown("pre, .words progress").length > 0) && `drawn with characters: ${sign ?? "a bar"}`;
}

/** Entries are printed twice if lines of a list come again as buttons. */
function findRepeatedEntries() {
  const lines = findShown(".current .words, li.item, li > button.item").flatMap(readLines);
  const repeated = listChoices()
    .map((button) => readWords(button).replace(/^\P{L}+|…$/gu, ""))
    .filter((label) => label.length > 5 && lines.some((line) => line.replace(/^\P{L}+/u, "").startsWith(label)));
  return repeated.length > 1 && `printed twice: ${repeated.join("; ")}`;
}

export const listBrokenRules = () => [findLongMenu(), findBareNumbers(), findDrawing(), findRepeatedEntries()].filter(Boolean);
