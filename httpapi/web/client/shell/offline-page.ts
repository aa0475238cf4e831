import { instance } from "../state/me";
import { serviceWorker } from "../state/secure";
import { language, text } from "../text";

/** Gives the service worker the page that stands in for the client without a connection. */
export const provideOfflinePage = () =>
  instance.subscribe(
    async (settings) => settings && (await serviceWorker?.ready)?.active?.postMessage(offlinePage(settings.name)),
  );

const html = (plain: string) => plain.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** It needs no other file, and loads the client as soon as the server answers. */
const offlinePage = (name: string) => `<!doctype html>
<html lang="${language}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${html(name)}</title>
<style>
body { display: grid; place-content: center; min-height: 90dvh; margin: 0 24px; text-align: center; font: 1rem/1.5 system-ui, sans-serif; }
body { background: light-dark(#eff2f4, #0c1015); overflow-wrap: anywhere; }
h1 { margin: 0; font-size: 1.4rem; }
</style>
<main><p>${html(name)}</p><h1 data-online="${html(text.trouble.noAnswer)}">${html(text.trouble.offline)}</h1><p role="status">${html(text.trouble.unreachable)}</p></main>
<script>
const heading = document.querySelector("h1");
if (navigator.onLine) heading.textContent = heading.dataset.online;
const retry = () => fetch("/", { method: "HEAD", redirect: "manual", signal: AbortSignal.timeout(10000) })
  .then(({ status }) => status < 502 ? location.reload() : later(), later);
const later = () => setTimeout(retry, 2000);
later();
</script>`;
