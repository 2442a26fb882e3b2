// The worksheet's elements, and how fresh rows are merged in without moving the cursor.

export const main = document.getElementById("worksheet");
export const form = document.getElementById("grid");
export const words = JSON.parse(main.dataset.words);
/** When the page was drawn. The server refuses a page from a time that a restore has lost. */
export const drawn = form.elements.drawn.value;
export const FIELD = '[name^="v."]';

export const rows = new Map([...form.querySelectorAll("tbody")].map((row) => [row.dataset.key, row]));
export const rowOf = (element) => element.closest("[data-key]");
export const fieldsOf = (row) => [...row.querySelectorAll(FIELD)];
export const findField = (name) => rows.get(name.split(".")[1])?.querySelector(`[name="${name}"]`);
export const stampOf = (field) => field.closest("td").querySelector(`[name="${field.name.replace("v.", "s.")}"]`);
export const gridUrl = () => form.getAttribute("action");

/** The value that the server last gave the field. */
export const savedValue = (field) => field.defaultValue ?? field.querySelector("[selected]")?.value ?? "";

export function make(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

export function makeButton(label, onclick) {
  // Taking the focus would save the field that the button is about, and redraw the button.
  return make("button", { type: "button", onclick, onmousedown: (event) => event.preventDefault() }, label);
}

export function showValue(field, value) {
  if (field.value === value) return;
  // A pasted text that is none of the choices stays visible until the server has judged it.
  if (field.options && ![...field.options].some((option) => option.value === value)) field.add(new Option(value, value));
  field.value = value;
  if (field === document.activeElement) field.select?.();
}

/** Copy an element's content. What has not changed stays, with its focus and its loaded pictures. */
export function fillWith(shown, fresh) {
  if (shown.innerHTML !== fresh.innerHTML) shown.innerHTML = fresh.innerHTML;
}

function copyLiveParts(fresh, shown) {
  const parts = shown.querySelectorAll("[data-live]");
  fresh.querySelectorAll("[data-live]").forEach((part, index) => fillWith(parts[index], part));
}

const shapeOf = (row) => [...row.querySelectorAll(`${FIELD}, [data-live]`)].map((each) => each.tagName).join();

function mergeRow(fresh, isEdited) {
  const row = rows.get(fresh.dataset.key);
  row.dataset.stamp = fresh.dataset.stamp;
  row.toggleAttribute("data-files", fresh.hasAttribute("data-files"));
  if (shapeOf(fresh) !== shapeOf(row)) {
    row.innerHTML = fresh.innerHTML;
    return;
  }
  copyLiveParts(fresh, row);
  for (const source of fieldsOf(fresh)) {
    const field = findField(source.name);
    const [typed, saved] = [field.value, savedValue(source)];
    stampOf(field).value = stampOf(source).value;
    if (field.options) field.innerHTML = source.innerHTML;
    else if (field.defaultValue !== saved) field.defaultValue = saved;
    showValue(field, isEdited(field.name) ? typed : saved);
    if (field === document.activeElement && field.value !== typed) field.select?.();
  }
}

/** Show the server's summary and rows; a field for which `isEdited(name)` holds keeps its text. */
export function mergePatch(patch, isEdited) {
  const { content } = make("template", { innerHTML: patch.html });
  copyLiveParts(content.getElementById("summary"), document.getElementById("summary"));
  for (const fresh of content.querySelectorAll("tbody")) mergeRow(fresh, isEdited);
  for (const [key, points] of Object.entries(patch.subtotals)) {
    const subtotal = rows.get(key)?.querySelector("[data-subtotal]");
    if (subtotal) subtotal.textContent = points;
  }
  for (const [previous, next] of patch.revisions) {
    if (previous === form.dataset.revision) form.dataset.revision = next;
  }
  if (patch.ticket) main.dataset.ticket = patch.ticket;
}
