import { type LanguageModule, languages } from "locales/list";
import { type Catalog, compile } from "./compile";
import { numberFormat } from "./locale";
import { matchingTags } from "./match";
import type { Texts } from "./types";

export { languages, type Texts };

/** boot.ts loads the texts before the rest of the client runs, so modules may read them at their top level. */
export let text: Texts;
export let language = "en";
let loaded: LanguageModule;

/** The localStorage entry with the language that the user has chosen. */
export const languageKey = "language";
/** The localStorage entry with the language whose texts the service worker has. */
export const cachedLanguageKey = "cached-language";

function stored(key: string): string {
  try {
    return localStorage.getItem(key) ?? "";
  } catch {
    return ""; // the browser forbids storage
  }
}

/** Returns the client's language for a choice, which may be empty: that one, or the first of the browser's, or English. */
export function languageFor(choice: string): string {
  const codes = languages.map(({ code }) => code);
  return [choice, ...navigator.languages].flatMap((tag) => matchingTags(tag, codes))[0] ?? "en";
}

export const loadTexts = () =>
  load(languageFor(stored(languageKey))).catch(() => load(languageFor(stored(cachedLanguageKey))));

async function load(code: string) {
  loaded = (await languages.find((one) => one.code === code)?.load()) ?? loaded;
  document.documentElement.lang = language = code;
  document.documentElement.dir = loaded.direction;
  text = textsOf(loaded.catalog) as Texts;
}

const textsOf = (catalog: Catalog) =>
  compile(catalog, {
    language,
    direction: loaded.direction,
    formatNumber: (value) => numberFormat(language).format(value),
  });

/** Loads texts that only one screen needs. Modules must not read them at their top level. */
export async function loadLateTexts(namespace: keyof LanguageModule["late"]) {
  Object.assign(text, { [namespace]: textsOf((await loaded.late[namespace]()).catalog) });
}
