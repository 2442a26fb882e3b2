// On an iPhone's home screen a download opens a preview without a way back, so it is shared instead.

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

export function startSaving() {
  const isOnHomeScreen = "standalone" in navigator && navigator.standalone === true;
  if (isOnHomeScreen && "share" in navigator) document.addEventListener("click", shareDownload);
}
