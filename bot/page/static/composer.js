// The fields of the chat: Enter, chosen files, offered answers, and text left behind unsent.

import { dropDraft, keepDraft } from "./drafts.js";
import { readMessage, sendMessage, startMessages } from "./messages.js";
import { visit } from "./navigation.js";
import { removeNote, showNote } from "./notes.js";
import { findFields, hasMouse, questionOf, readWords, talk } from "./screen.js";

const IME_KEY_CODE = 229;
const MAX_LINES = 4;

const withoutText = (message) => ({ ...message, fields: { ...message.fields, text: "" } });

/** Let the message box grow with its text. Its `rows` stay, as they tell what Enter does. */
function fitMessageBox() {
  const field = document.getElementById("text");
  if (!field) return;
  field.style.height = "";
  if (!field.value || field.scrollHeight <= field.clientHeight) return;
  const { lineHeight, paddingTop } = getComputedStyle(field);
  const tallest = MAX_LINES * parseFloat(lineHeight) + 2 * parseFloat(paddingTop);
  field.style.height = `${Math.min(field.scrollHeight, tallest) + field.offsetHeight - field.clientHeight}px`;
}

function send(form, [first, ...others] = []) {
  const message = readMessage(form);
  if (!first && message.fields.text?.trim() === "") return;
  sendMessage(message, first);
  for (const file of others) sendMessage(withoutText(message), file);
  findFields(form).forEach(dropDraft);
  if (form.elements.text) Object.assign(form.elements.text, { value: "", defaultValue: "" });
  fitMessageBox();
}

/** A chosen file goes to the outbox at once, which keeps it. Text that is already typed goes with it. */
function sendChosenFiles(input, message) {
  const files = [...input.files];
  input.value = "";
  if (!files.length) return;
  if (message.meta.question === questionOf()) send(document.getElementById("composer"), files);
  else for (const file of files) sendMessage(withoutText(message), file);
}

/** A refused answer was sent, and the person has read why it was not taken. */
const isUnsent = (field) => field.matches("[data-unsaved]") && field.value.trim() && field.value !== field.dataset.refused;

/** The draft stays with its question; this only says so, and leads back to it. */
function noteUnsentText() {
  const fields = findFields().filter(isUnsent);
  if (!fields.length) return;
  const id = `draft ${questionOf()}`;
  const { url } = talk().dataset;
  const discard = () => {
    fields.forEach(dropDraft);
    removeNote(id);
  };
  const text = fields.map(readWords).join(" · ");
  showNote(id, "draft", { text, actions: { open: () => visit(url), discard } });
}

/** The card's own file buttons send no text. */
function bindPickers() {
  const form = document.getElementById("pickers");
  if (!form) return;
  const message = readMessage(form);
  form.classList.add("scripted");
  for (const input of form.querySelectorAll('[type="file"]')) {
    input.onchange = () => {
      for (const file of input.files) sendMessage(message, file);
      input.value = "";
    };
  }
}

function onShown() {
  fitMessageBox();
  bindPickers();
  removeNote(`draft ${questionOf()}`);
  const input = document.querySelector('#composer [type="file"]');
  if (!input) return;
  // On the input itself, since a live update may detach it while the picker is open.
  const message = readMessage(input.form);
  input.onchange = () => sendChosenFiles(input, message);
}

function onKeyDown(event) {
  if (event.target.id !== "text" || event.key !== "Enter" || event.shiftKey || !hasMouse()) return;
  if (event.target.rows > 1 && !event.ctrlKey) return; // several lines are asked for
  // With Telex or VNI, Enter may only finish a word. Safari shows that by the key code alone.
  if (event.isComposing || event.keyCode === IME_KEY_CODE) return;
  event.preventDefault();
  send(event.target.form);
}

function onSubmit(event) {
  if (event.target.getAttribute("action") !== "/gui") return;
  event.preventDefault();
  send(event.target);
}

function takeOffer(event) {
  const offer = event.target.closest("button.offer");
  if (!offer) return;
  event.preventDefault();
  const field = document.getElementById(offer.name);
  field.value = offer.value;
  keepDraft(field);
}

export function startComposer() {
  document.addEventListener("keydown", onKeyDown);
  document.addEventListener("input", ({ target }) => target.id === "text" && fitMessageBox());
  document.addEventListener("submit", onSubmit);
  document.addEventListener("click", takeOffer);
  document.addEventListener("page:leaving", noteUnsentText);
  document.addEventListener("page:shown", onShown);
  startMessages();
}
