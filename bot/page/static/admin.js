// A sign-in link carries its secret in the fragment, which reaches no server and no log.

function takeSecretFromLink() {
  if (!/^#\w+$/.test(location.hash)) return;
  document.getElementById("link").value = location.hash.slice(1);
  document.getElementById("paste").hidden = true;
  document.getElementById("language").hash = location.hash;
  history.replaceState(null, "", location.pathname);
}

takeSecretFromLink();
addEventListener("hashchange", takeSecretFromLink);
