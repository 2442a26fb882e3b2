// Puts a screen from the server in place: address, drafts, focus and scroll position.
// Fires `page:leaving` before another question replaces this one, `page:shown` after any change,
// `page:stepped` once a next screen has scrolled to its question, and `page:placed` once
// the scroll position is set.

import { keepAllDrafts, keepDraft, restoreDrafts } from "./drafts.js";
import { markPlace } from "./reading-place.js";
import { person } from "./storage.js";

const FIELDS = '#text, [name^="line."]:not(button)';
const prefersChat = location.hash === "#chat";
const byId = (id) => document.getElementById(id);
const findTwin = (root, element) => (element?.id ? root.querySelector(`#${CSS.escape(element.id)}`) : null);

export const talk = () => byId("talk");
export const isPrivate = () => Boolean(talk()?.hasAttribute("data-private"));
export const hasMouse = () => !matchMedia("(pointer: coarse)").matches;
export const findFields = (root = document) => [...root.querySelectorAll(FIELDS)];
/** What a field shows: its text, or the label of its choice. */
export const readWords = (field) => (field.value && field.selectedOptions ? field.selectedOptions[0].text : field.value);
export const announce = (name) => document.dispatchEvent(new Event(name));

/** Identifies the question on a screen, whatever else changes around it. */
export const questionOf = (root = document) => {
  const { draft, url } = root.querySelector("#talk").dataset;
  return draft || url;
};

export const isTyping = () => {
  const field = document.activeElement;
  return field.matches("[data-unsaved]") || (field.id === "text" && field.value !== "");
};

export const parse = (html) => new DOMParser().parseFromString(html, "text/html").getElementById("app");

function listAncestors(element) {
  return element.id === "app" ? [element] : [element, ...listAncestors(element.parentElement)];
}

/** Replace everything but `field`: detaching it would close the keyboard and break a composed letter. */
function replaceAround(field, fresh) {
  keepAllDrafts();
  const twin = findTwin(fresh, field);
  const [olds, news] = twin ? [field, twin].map(listAncestors) : [[], []];
  const describe = (path) => path.map((each) => `${each.tagName} ${each.type}`).join();
  if (!twin || describe(olds) !== describe(news)) {
    byId("app").replaceWith(fresh);
    return;
  }
  olds.forEach((old, level) => {
    const next = news[level];
    for (const name of old.getAttributeNames()) if (!next.hasAttribute(name)) old.removeAttribute(name);
    for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
    if (old.id === "app") return;
    for (const sibling of [...old.parentNode.childNodes]) if (sibling !== old) sibling.remove();
    const siblings = [...next.parentNode.childNodes];
    old.before(...siblings.slice(0, siblings.indexOf(next)));
    old.after(...siblings.slice(siblings.indexOf(next) + 1));
  });
}

function prepare() {
  if (talk().dataset.person !== person) location.reload(); // somebody else has signed in, in another tab
  document.title = talk().dataset.title;
  if (!isPrivate()) for (const field of findFields()) field.dataset.draft = `${questionOf()} ${field.name}`;
  restoreDrafts(talk());
  for (const button of document.querySelectorAll(".copy")) button.hidden = !navigator.clipboard;
  for (const button of document.querySelectorAll(".share")) button.hidden = !navigator.share;
  announce("page:shown");
}

/** Show the end of the chat, unless that would cut off the beginning of the question. */
function scrollToQuestion() {
  const log = byId("log");
  log.scrollTop = log.scrollHeight;
  log.scrollTop += Math.min(0, byId("now").getBoundingClientRect().top - log.getBoundingClientRect().top);
  // Codes are shown only once, so a long list above them must not hide them.
  talk().querySelector(".secret")?.scrollIntoView({ block: "nearest" });
}

function presentQuestion(wasWriting) {
  scrollToQuestion();
  const wrong = talk().querySelector("[aria-invalid]");
  wrong?.scrollIntoView({ block: "nearest" });
  if (isTyping()) return;
  byId("card").focus({ preventScroll: true });
  // On a phone the keyboard would cover the choices.
  if (hasMouse()) (wrong ?? talk().querySelector(wasWriting ? "[data-asked], #text" : "[data-asked]"))?.focus({ preventScroll: true });
}

/** On a PC a sheet opens as a worksheet, unless the chat has something to say first. */
function openWorksheet() {
  const link = talk().querySelector("a[data-grid]");
  const hasNews = talk().querySelector("#card .notice, .toast, .file, .pending:not([data-about^='/bang/']), [data-unsaved]");
  if (!link || hasNews || !matchMedia("(min-width: 62.5em)").matches) return;
  talk().setAttribute("aria-busy", "true"); // nobody reads what shows until then
  location.replace(link.href);
}

/** Go on to a screen. `typedAhead` is a field whose text is meant for that screen. */
export function show(fresh, { replace = false, typedAhead = null } = {}) {
  const { url } = fresh.querySelector("#talk").dataset;
  // The next screen takes a ballot's place in the history.
  const method = replace || isPrivate() || url === location.pathname ? "replaceState" : "pushState";
  const wasWriting = document.activeElement.id === "text";
  if (questionOf(fresh) !== questionOf()) announce("page:leaving");
  replaceAround(typedAhead, fresh);
  history[method](null, "", url);
  if (typedAhead?.isConnected && !isPrivate()) typedAhead.dataset.draft = `${questionOf()} ${typedAhead.name}`;
  if (typedAhead) keepDraft(typedAhead);
  prepare();
  presentQuestion(wasWriting);
  if (!prefersChat) openWorksheet();
  announce("page:stepped");
  announce("page:placed");
}

/** Bring the same screen up to date, leaving the reader where they are. */
export function refresh(fresh) {
  const active = document.activeElement;
  const returnToPlace = markPlace();
  const nameFold = (fold) => fold.id || fold.firstElementChild.textContent;
  const opened = [...document.querySelectorAll("details[open]")].map(nameFold);
  for (const fold of fresh.querySelectorAll("details")) fold.open ||= opened.includes(nameFold(fold));
  replaceAround(active.id === "text" || isTyping() ? active : null, fresh);
  history.replaceState(null, "", talk().dataset.url);
  prepare();
  returnToPlace();
  const sameButton = [...talk().querySelectorAll('[name="to"]')].find(
    (each) => each.value === active.value && each.getAttribute("form") === active.getAttribute("form"),
  );
  if (!active.isConnected) (findTwin(document, active) ?? sameButton)?.focus({ preventScroll: true });
  announce("page:placed");
}

export function startScreen() {
  history.replaceState(null, "", talk().dataset.url);
  prepare();
  presentQuestion();
  if (!prefersChat) openWorksheet();
  announce("page:placed");
}
