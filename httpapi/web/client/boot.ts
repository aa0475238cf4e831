// Loads the texts, and then runs the client. The page has already requested both.
import { importWithTexts, loadTexts } from "./text";

const retryMs = 3000;

// The bundler turns every import() of a script into a call of this function.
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
