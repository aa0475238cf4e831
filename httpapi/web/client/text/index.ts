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
  const known = wanted.flatMap((name) => languages.filter(({ code }) => code === name));
  // Without a connection, the browser has only the language of the last start.
  for (const { code } of new Set([...known, ...languages])) {
    const loaded = await import(`./${code}/index.ts`).catch(() => undefined); // esbuild bundles each folder that matches
    if (!loaded) continue;
    text = loaded.texts;
    document.documentElement.lang = language = code;
    return;
  }
  throw new Error("No language could be loaded.");
}

/** Only owners need `text.imports`, so it loads with their page. */
export async function loadImportTexts() {
  text.imports = (await import(`./${language}/import.ts`)).imports;
}

/** `text.audit` loads with the settings of a community or the server. Modules must not read it at their top level. */
export async function loadAuditTexts() {
  text.audit = (await import(`./${language}/audit.ts`)).audit;
}
