import { languages } from "locales/list";
import { type LanguageModule, textLoaders } from "locales/texts";
import { languageFor, languageKey, storedLanguage } from "./choice";
import { compile } from "./compile";
import { numberFormat } from "./locale";
import { preload } from "./preload";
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

/** Downloads a script and its texts side by side, and then runs it. */
export async function importWithTexts(specifier: string): Promise<unknown> {
  const textsUrl = loaded.late[specifier];
  if (textsUrl) {
    preload(specifier);
    addTexts(await import(textsUrl));
    delete loaded.late[specifier];
  }
  return import(specifier);
}
