import { languages } from "locales/list";
import { matchingTags } from "./match";

/** The localStorage entry with the language that the user has chosen. */
export const languageKey = "language";

/** Returns the client's language for a choice, which may be empty: that one, or the first of the browser's, or English. */
export function languageFor(choice: string): string {
  const codes = languages.map(({ code }) => code);
  return [choice, ...navigator.languages].flatMap((tag) => matchingTags(tag, codes))[0] ?? "en";
}

/** Returns the client's language for the choice in a localStorage entry. */
export function storedLanguage(key: string): string {
  try {
    return languageFor(localStorage.getItem(key) ?? "");
  } catch {
    return languageFor(""); // the browser forbids storage
  }
}
