import { languages } from "locales/list";
import { type LanguageModule, textLoaders } from "locales/texts";
import { languageFor, languageKey, storedLanguage } from "./choice";
import { compile } from "./compile";
import { numberFormat } from "./locale";
import type { Texts } from "./types";

const files: Record<string, object> = {};

/**
 * The bundler finds the texts that each script reads by this name (bundle/text_keys.go). They load before the script runs,
 * so modules may read them at their top level.
 */
const trackedTexts = files as Texts;

export { languageFor, languageKey, languages, type Texts, trackedTexts as text };

export let language = "en";
let loaded: LanguageModule;

/** The localStorage entry with the language whose texts the service worker has. */
export const cachedLanguageKey = "cached-language";

export const loadTexts = () => load(storedLanguage(languageKey)).catch(() => load(storedLanguage(cachedLanguageKey)));

async function load(code: string) {
  loaded = (await textLoaders[code]?.()) ?? loaded;
  document.documentElement.lang = language = code;
  document.documentElement.dir = loaded.direction;
  addTexts(loaded);
}

function addTexts({ catalog }: Pick<LanguageModule, "catalog">) {
  const formatNumber = (value: number) => numberFormat(language).format(value);
  for (const [name, texts] of Object.entries(catalog)) {
    files[name] = Object.assign(
      files[name] ?? {},
      compile(texts, { language, direction: loaded.direction, formatNumber }),
    );
  }
}

/** Loads the texts that a script needs beyond those of the start. Returns undefined if none are missing. */
export function loadTextsOf(specifier: string): Promise<void> | undefined {
  const url = loaded.late[specifier];
  if (!url) return undefined;
  return import(url).then((texts) => {
    addTexts(texts);
    delete loaded.late[specifier];
  });
}
