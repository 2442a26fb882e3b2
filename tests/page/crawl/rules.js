// Returns the rules of the design that the screen breaks.
() => {
  const MENU_LIMIT = 8;
  const faults = [];
  const card = document.getElementById("card");
  const shown = (selector) => [...card.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const wordsOf = (element) => element.innerText.replace(/\s+/g, " ").trim();

  const isPaging = (button) => /^‹ | ›$/.test(wordsOf(button));
  const isAnswer = (button) => button.matches(".choice, .option, .offer, li > .item, .notice *");
  const choices = shown(".button, button.item, a.item").filter((button) => !isAnswer(button) && !isPaging(button));
  const plainRows = shown("li > button.item:not(.ticks)").filter((row) => row.children.length === 1);
  const count = Math.max(choices.length, plainRows.length);
  if (count > MENU_LIMIT) faults.push(`a menu of ${count} choices`);

  const numbers = choices.map(wordsOf).filter((label) => /^\P{L}*\d\P{L}*$/u.test(label));
  if (numbers.length > 2) faults.push(`bare numbers: ${numbers.join(" ")}`);

  const drawn = card.innerText.match(/[─-◿☐-☒⬜⬛≠]/u);
  if (drawn || shown("pre, .words progress").length) faults.push(`drawn with characters: ${drawn ?? "a bar or table"}`);

  // An entry is printed twice if lines of a list come again as buttons.
  const lines = shown(".current .words, li.item").flatMap((element) => element.innerText.split("\n"));
  const rows = shown("li > button.item > :first-child").map(wordsOf);
  const isListed = (label) => label.length > 5 && [...lines, ...rows].some((line) => line.replace(/^\P{L}+/u, "").startsWith(label));
  const repeated = choices.map((button) => wordsOf(button).replace(/^\P{L}+|…$/gu, "")).filter(isListed);
  if (repeated.length > 1) faults.push(`printed twice: ${repeated.join("; ")}`);
  return faults;
}
