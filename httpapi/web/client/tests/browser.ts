// Replaces the parts of a browser that the client's modules use when they are loaded.

import { loadTexts } from "../text";
import { fakeStorage } from "./fake-storage";

export const storage = new Map<string, string>();

const location = new URL("http://rookery.test/");
/** The paths in the browser's history. The last one is open. */
export const historyPaths = [location.pathname];
/** Returns a version of pushState or replaceState that replaces this many entries at the end of the history. */
const historyFunction = ({ replaces }: { replaces: number }) =>
  function (this: { state: unknown }, state: unknown, _: string, path: string) {
    this.state = state;
    historyPaths.splice(historyPaths.length - replaces, replaces, path);
    location.pathname = path;
  };

Object.assign(globalThis, {
  location,
  history: {
    state: null,
    pushState: historyFunction({ replaces: 0 }),
    replaceState: historyFunction({ replaces: 1 }),
  },
  window: globalThis,
  addEventListener() {},
  matchMedia: () => ({ matches: false, addEventListener() {} }),
  document: {
    hidden: false,
    images: [],
    hasFocus: () => true,
    addEventListener() {},
    documentElement: { dataset: {} },
  },
  localStorage: fakeStorage(storage),
  sessionStorage: { getItem: () => null, setItem() {}, removeItem() {} },
  // Otherwise the timers of the connection would keep the test process running.
  setInterval: (run: () => void, ms: number) => (setTimeout(run, ms) as unknown as { unref(): void }).unref(),
});

Object.defineProperty(globalThis, "navigator", { value: { languages: ["en-US"] }, configurable: true });

// Like boot.ts. A test is bundled into one file, so the modules that it imports after this one wait too.
await loadTexts();
