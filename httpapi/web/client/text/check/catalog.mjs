import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * @typedef {Map<string, string>} Forms A text by plural category. Without a plural, its only category is "".
 * @typedef {Map<string, Forms>} Catalog The texts of a file, by keys such as "kinds.manual".
 * @typedef {(key: string, problem: string) => void} Report The key is "" for a problem of the whole file.
 */

export const localesFolder = fileURLToPath(new URL("../../../../../protocol/locales", import.meta.url));

/** @param {string} folder */
export const entriesOf = (folder) =>
  readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith("."));

/**
 * The paths of all files below a folder, with slashes on every system.
 * @type {(folder: string) => string[]}
 */
export const filesIn = (folder) =>
  entriesOf(folder).flatMap((entry) =>
    entry.isDirectory() ? filesIn(join(folder, entry.name)).map((path) => `${entry.name}/${path}`) : entry.name,
  );

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/**
 * JSON.parse keeps only the last value of a key, but the bundler reads them all.
 * @param {string} json Must be valid.
 */
function* duplicateKeys(json) {
  /** @type {string[][]} The keys so far of each open object. */
  const objects = [];
  for (const [token, quoted = "", colon] of json.matchAll(/("(?:[^"\\]|\\.)*")(\s*:)?|[{}]/g)) {
    if (token === "{") objects.push([]);
    else if (token === "}") objects.pop();
    else if (colon) {
      const key = JSON.parse(quoted);
      const isDuplicate = objects.at(-1)?.includes(key);
      objects.at(-1)?.push(key);
      if (isDuplicate) yield objects.map((keys) => keys.at(-1)).join(".");
    }
  }
}

/** @type {(path: string, report: Report) => Record<string, unknown> | undefined} */
export function readObject(path, report) {
  const bytes = readFileSync(path);
  try {
    const json = new TextDecoder("utf-8", { fatal: true }).decode(bytes); // drops a BOM
    const content = JSON.parse(json);
    for (const key of duplicateKeys(json)) report(key, "This key appears twice. Keep one.");
    if (isObject(content)) return content;
    report("", "The file must contain a JSON object.");
  } catch (error) {
    report("", error instanceof SyntaxError ? `This isn't valid JSON: ${error.message}` : "Save the file as UTF-8.");
  }
  return undefined;
}

/**
 * Returns undefined for a file that can't be parsed.
 * @type {(path: string, report: Report) => Catalog | undefined}
 */
export function readCatalog(path, report) {
  /** @type {Catalog} */
  const catalog = new Map();
  /** @type {(group: Record<string, unknown>, prefix: string) => Catalog} */
  function addGroup(group, prefix) {
    for (const [name, value] of Object.entries(group)) {
      const key = prefix + name;
      if (name.includes(".")) report(key, "A key can't contain a dot. Nest objects instead.");
      else if (isObject(value)) addGroup(value, `${key}.`);
      else if (Array.isArray(value)) report(key, "Arrays aren't allowed. Give each text a key.");
      else if (typeof value !== "string") report(key, "A text must be a string.");
      else {
        const [, stem = key, category = ""] = /^(.+)_(zero|one|two|few|many|other)$/.exec(key) ?? [];
        const forms = catalog.get(stem) ?? new Map();
        if (value) forms.set(category, value); // Weblate writes "" for an untranslated text
        catalog.set(stem, forms);
      }
    }
    return catalog;
  }
  const content = readObject(path, report);
  return content && addGroup(content, "");
}
