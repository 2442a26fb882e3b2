// Saves a file that was asked for as soon as it is ready.
// On an iPhone's home screen a download opens a preview without a way back, so it is shared instead.

import * as storage from "./storage.js";

const SAVED = "saved-reply";
/** Of downloads that begin together, a browser may keep only the last. */
const BETWEEN_FILES_MS = 400;
/** Stands in for the storage where that is blocked. */
let savedReply = "";

/**
 * Files that were fetched already. Safari refuses to share long after a tap; the next tap is in time.
 * @type {Map<string, File>}
 */
const fetched = new Map();

/** @param {string} url */
async function fetchFile(url) {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const named = /filename\*=UTF-8''([^;]+)/i.exec(response.headers.get("Content-Disposition") ?? "");
  const content = await response.blob();
  return new File([content], decodeURIComponent(named?.[1] ?? "tep"), { type: content.type });
}

/** @param {MouseEvent} event */
async function shareDownload(event) {
  const link = event.target instanceof Element ? event.target.closest("a[download]") : null;
  if (!(link instanceof HTMLAnchorElement)) return;
  event.preventDefault();
  try {
    const file = fetched.get(link.href) ?? (await fetchFile(link.href));
    fetched.clear();
    fetched.set(link.href, file);
    await navigator.share({ files: [file] });
  } catch (error) {
    const isHarmless = error instanceof DOMException && ["AbortError", "NotAllowedError"].includes(error.name);
    if (!isHarmless) window.open(link.href, "_blank");
  }
}

/** Save a reply's files once, however often and in however many tabs the reply is shown. */
function saveRequestedFiles() {
  const links = [...document.querySelectorAll("a")].filter((link) => link.dataset.reply);
  const reply = links[0]?.dataset.reply;
  if (!reply) return;
  for (const hint of document.querySelectorAll("[data-saved]")) hint.textContent = hint.getAttribute("data-saved");
  if (reply === savedReply || reply === storage.read(SAVED)) return;

  savedReply = reply;
  storage.write(SAVED, reply);
  for (const [position, link] of links.entries()) setTimeout(() => link.click(), position * BETWEEN_FILES_MS);
}

export function startSaving() {
  const isOnHomeScreen = "standalone" in navigator && navigator.standalone === true;
  if (isOnHomeScreen && "share" in navigator) document.addEventListener("click", shareDownload);
  else document.addEventListener("page:shown", saveRequestedFiles);
}
