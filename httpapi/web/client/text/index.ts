import type { texts as english } from "./en";
import type { audit } from "./en/audit";
import type { imports } from "./en/import";

/** All texts of the client. The compiler checks that every language has the same keys. */
export type Texts = typeof english & { audit: typeof audit; imports: typeof imports };

/** The client's languages, each with its native name. The code is the name of its folder. The first is the default. */
export const languages = [
  { code: "en", name: "English" },
  { code: "de", name: "Deutsch" },
] as const;

/** boot.ts loads the texts before the rest of the client runs, so modules may read them at their top level. */
export let text: Texts;
export let language: string = languages[0].code;

/** The localStorage entry with the language that the user has chosen. */
export const languageKey = "language";
/** The localStorage entry with the language whose texts the service worker has. */
export const cachedLanguageKey = "cached-language";

function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null; // the browser forbids storage
  }
}

/** Loads the texts in the language that the user has chosen, or in the first of the browser's that the client has. */
export async function loadTexts() {
  const wanted = [stored(languageKey), ...navigator.languages.map((name) => name.slice(0, 2))];
  const [chosen = languages[0]] = wanted.flatMap((name) => languages.filter(({ code }) => code === name));
  await load(chosen.code).catch(() => load(stored(cachedLanguageKey) ?? chosen.code));
}

async function load(code: string) {
  text = (await import(`./${code}/index.ts`)).texts; // esbuild bundles each folder that matches
  document.documentElement.lang = language = code;
}

/** Only owners need `text.imports`, so it loads with their page. */
export async function loadImportTexts() {
  text.imports = (await import(`./${language}/import.ts`)).imports;
}

/** `text.audit` loads with the settings of a community or the server. Modules must not read it at their top level. */
export async function loadAuditTexts() {
  text.audit = (await import(`./${language}/audit.ts`)).audit;
}
