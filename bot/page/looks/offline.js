// The service worker. It keeps one page for when the server cannot be reached, and nothing private.

const CACHE = "offline-2";
const NOTICE = "/look/offline.html";
const FILES = [NOTICE, "/look/page.css"];

async function removeOldCaches() {
  for (const name of await caches.keys()) if (name !== CACHE) await caches.delete(name);
}

async function loadPage(request) {
  const reply = await fetch(request).catch(() => Response.error());
  // A proxy answers so during a restart. The program's own error pages name an outcome.
  const isFromProxy = reply.status >= 502 && !reply.headers.has("X-Outcome");
  return ((reply.type === "error" || isFromProxy) && (await caches.match(NOTICE))) || reply;
}

addEventListener("install", (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll(FILES)));
  skipWaiting();
});

addEventListener("activate", (event) => event.waitUntil(removeOldCaches()));

addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.mode === "navigate") event.respondWith(loadPage(request));
  else if (FILES.includes(new URL(request.url).pathname)) event.respondWith(fetch(request).catch(() => caches.match(request)));
});
