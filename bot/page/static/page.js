// The page works without scripts. These modules make it faster and keep what is typed.

import { startComposer } from "./composer.js";
import { startCountdowns } from "./countdown.js";
import { startFileGrid } from "./file-grid.js";
import { startLeftovers } from "./grid-leftovers.js";
import { startLiveUpdates } from "./live.js";
import { startNavigation } from "./navigation.js";
import { startPush } from "./push.js";
import { startSaving } from "./saving.js";
import { isPrivate, startScreen, talk } from "./screen.js";
import { forgetOthers, person } from "./storage.js";
import { startUnread } from "./unread.js";

/** A link carries its code in the fragment, which reaches no server and no log. */
function takeCodeFromLink() {
  const field = document.getElementById("code");
  const code = location.hash.slice(1);
  if (!field || !/^[\w-]{8,}$/.test(code)) return;
  field.value = code;
  document.getElementById("language").hash = code;
  history.replaceState(null, "", location.pathname + location.search);
  // Somebody who is signed in is only led home or asked to confirm. A device's code is shorter
  // than an invitation's and takes effect at once, so it always waits for a tap.
  if (!isSignedOut && code.replace(/[_-]/g, "").length > 8) field.form.submit();
}

async function copyMessage({ target }) {
  const button = target.closest(".copy");
  if (!button) return;
  await navigator.clipboard.writeText(button.previousElementSibling.innerText);
  button.textContent = "✓";
}

async function shareMessage({ target }) {
  const text = target.closest(".share")?.parentElement.firstElementChild.innerText;
  // It rejects when somebody closes the list of apps without choosing one.
  if (text) await navigator.share({ text }).catch(() => {});
}

const isSignedOut = document.querySelector("[data-signed-out]") !== null;
if (person || isSignedOut) forgetOthers();

takeCodeFromLink();
addEventListener("hashchange", takeCodeFromLink);
document.addEventListener("click", copyMessage);
document.addEventListener("click", shareMessage);
startSaving();

// Back must show what is true now, and not even for a moment the choice on a ballot.
addEventListener("pagehide", () => isPrivate() && talk().replaceChildren());
addEventListener("pageshow", (event) => event.persisted && location.reload());

startFileGrid();
if (talk()) {
  startNavigation();
  startPush();
  startComposer();
  startCountdowns();
  startUnread();
  startScreen();
  startLeftovers();
  startLiveUpdates();
}
navigator.serviceWorker?.register("/look/offline.js", { scope: "/" }).catch(() => {});
