import { join } from "node:path";
import { entriesOf, filesIn, readCatalog, readObject } from "./catalog.mjs";
import { checkDescription, checkText, problemOfFolderName, rulesOf } from "./rules.mjs";

/** @import { Catalog, Report } from "./catalog.mjs" */

/**
 * Checks the folder of each language in `root`, and counts the texts that it lacks.
 * @param {string} root
 * @param {string[]} only The languages to check. Empty means all.
 */
export function checkLanguages(root, only = []) {
  const folders = entriesOf(root).flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  const english = new Map(
    filesIn(join(root, "en"))
      .filter((file) => /^(client|server)\/[\w-]+\.json$/.test(file))
      .map((file) => [file, readCatalog(join(root, "en", file), () => {})]), // the check of English reports these
  );
  /** @type {string[]} */
  const problems = [];
  /** @type {Record<string, number>} */
  const missing = {};
  for (const tag of only.length > 0 ? only : folders) {
    /** @type {(file: string) => Report} */
    const reportIn = (file) => (key, problem) => problems.push(`${tag}/${file}: ${key && `${key}: `}${problem}`);
    const problem = folders.includes(tag) ? problemOfFolderName(tag) : "There is no such folder.";
    if (problem) problems.push(`${tag}: ${problem}`);
    else missing[tag] = checkLanguage(root, tag, english, reportIn);
  }
  return { problems, missing };
}

/**
 * Returns the number of missing texts.
 * @param {string} root
 * @param {string} tag
 * @param {Map<string, Catalog | undefined>} english
 * @param {(file: string) => Report} reportIn
 */
function checkLanguage(root, tag, english, reportIn) {
  const files = filesIn(join(root, tag));
  for (const file of files) {
    if (file === "language.json") {
      const description = readObject(join(root, tag, file), reportIn(file));
      if (description) checkDescription(description, reportIn(file));
    } else if (file !== "glossary.md" && !english.has(file)) reportIn(file)("", "English has no such file of texts.");
  }
  const rules = rulesOf(tag);
  let missing = 0;
  for (const [file, source] of english) {
    const report = reportIn(file);
    /** @type {Catalog | undefined} */
    const catalog = files.includes(file) ? readCatalog(join(root, tag, file), report) : new Map();
    if (!source) continue;
    for (const key of catalog?.keys() ?? []) if (!source.has(key)) report(key, "English has no such text.");
    for (const [key, englishForms] of source) {
      const forms = catalog?.get(key);
      if (forms?.size) checkText(key, forms, englishForms, rules, report);
      else {
        missing++;
        if (catalog && rules.mustBeComplete) report(key, "This text is missing. English and German must be complete.");
      }
    }
  }
  return missing;
}
