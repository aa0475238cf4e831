import type { texts as english } from "./en";

/** All texts that the client needs at its start. The compiler checks that both languages have the same keys. */
export type Texts = typeof english;

export let text: Texts;
export let language = "en";

/** The localStorage entry with the language that the user has chosen. */
export const languageKey = "language";

function chosenLanguage(): string | null {
  try {
    return localStorage.getItem(languageKey);
  } catch {
    return null; // the browser forbids storage
  }
}

/** Loads the texts in the language that the user has chosen, or in the first of the browser's that the client has. */
export async function loadTexts() {
  const wanted = [chosenLanguage(), ...navigator.languages.map((name) => name.slice(0, 2))];
  language = wanted.find((name) => name === "de" || name === "en") ?? "en";
  text = language === "de" ? (await import("./de")).texts : (await import("./en")).texts;
  document.documentElement.lang = language;
}
