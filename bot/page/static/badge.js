// The header's count of new messages.

const findBadge = () => /** @type {HTMLElement | null} */ (document.querySelector("a.unread"));

export const readBadge = () => findBadge()?.dataset.count ?? "0";

/**
 * Show a count, or hide the badge if it is zero.
 * @param {number} count
 * @param {string} [url] where the badge leads from now on
 */
export function updateBadge(count, url) {
  const badge = findBadge();
  if (!badge?.firstElementChild) return;
  badge.hidden = count === 0;
  badge.dataset.count = String(count);
  badge.firstElementChild.textContent = badge.dataset.label?.replace("{}", String(count)) ?? "";
  if (url) badge.setAttribute("href", url);
}
