// This script is part of the page, so it runs before any other file has arrived.
import { languageKey, storedLanguage } from "./text/choice";

// Applies the user's look before the first paint, so that the page does not flash. state/appearance.ts stores it.
try {
  Object.assign(document.documentElement.dataset, JSON.parse(localStorage.getItem("look") ?? "{}"));
} catch {
  // The browser forbids localStorage. Then the page has the look of the device.
}

import(`texts/${storedLanguage(languageKey)}`).catch(() => undefined); // boot.ts handles a failure
