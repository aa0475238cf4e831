// Loads the texts, and then runs the client. The page has already requested both.
import { loadTexts, loadTextsOf } from "./text";

const retryMs = 3000;

/** Fills the browser's cache. After a modulepreload link has failed, Safari can refuse its script even after a reload. */
const download = async (specifier: string) => (await fetch(import.meta.resolve(specifier))).arrayBuffer();

/** The bundler turns every import() of a script into a call of this function. */
async function importWithTexts(specifier: string): Promise<unknown> {
  const texts = loadTextsOf(specifier);
  if (texts) await Promise.all([texts, download(specifier)]);
  return import(specifier);
}
Object.assign(globalThis, { importWithTexts });

// A notification can be clicked before the client listens (notice/listen.ts). The client then starts at its path.
const loading = new AbortController();
// biome-ignore lint/nursery/noJsRestrictedProperties: importing wire/secure.ts here would cost a request
navigator.serviceWorker?.addEventListener("message", ({ data }) => history.replaceState(null, "", data.open), {
  signal: loading.signal,
});

void loadTexts().then(
  () => import("./main").then(() => loading.abort()),
  () => setTimeout(() => location.reload(), retryMs), // the network has failed, and nothing can be shown without texts
);
