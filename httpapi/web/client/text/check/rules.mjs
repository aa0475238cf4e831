/** @import { Forms, Report } from "./catalog.mjs" */

/** The languages that must have every text. */
const completeLanguages = ["en", "de"];

/** Enough to find two numbers of each plural category that has several. French has one for millions. */
const sampleCounts = [...Array(200).keys(), 1e6, 2e6];

const placeholder = /\{\{\w+\}\}/g;
const htmlTag = /<\/?[a-z!][^<>]*>/gi;
/** Includes the bidi overrides, which reorder the words after a text. Marks and isolates are allowed. */
const controlCharacter = /[\p{Cc}\u2028-\u202e]/gu;

/** @param {string} tag */
export function rulesOf(tag) {
  const plurals = new Intl.PluralRules([tag, "en"]);
  /** @type {Map<string, number[]>} */
  const countsByCategory = new Map(plurals.resolvedOptions().pluralCategories.map((category) => [category, []]));
  for (const count of sampleCounts) countsByCategory.get(plurals.select(count))?.push(count);
  return { countsByCategory, mustBeComplete: completeLanguages.includes(tag) };
}

/** @typedef {ReturnType<typeof rulesOf>} Rules */

/**
 * Checks a text against the English one. English is checked against itself.
 * @type {(key: string, forms: Forms, english: Forms, rules: Rules, report: Report) => void}
 */
export function checkText(key, forms, english, rules, report) {
  const isPlural = !english.has("");
  // Weblate drops an optional `_zero`, and forms that are only for fractions, such as Russian `_other`.
  const needed = [...rules.countsByCategory].flatMap(([category, counts]) =>
    isPlural && counts.length > 0 ? category : [],
  );
  const names = needed.map((category) => `_${category}`).join(", ");
  if (isPlural && forms.has("")) return report(key, `This text is a plural. Use the forms ${names}.`);
  for (const category of needed) {
    if (!forms.has(category)) report(`${key}_${category}`, `This plural form is missing. The text needs ${names}.`);
  }
  const source = [...english.values(), isPlural ? "{{count}}" : ""].join(" ");
  for (const [category, text] of forms) {
    const formKey = category ? `${key}_${category}` : key;
    if (category && !isPlural) report(formKey, "This text has no plural forms in English.");
    else if (isPlural && category !== "zero" && !rules.countsByCategory.has(category)) {
      report(formKey, `The language has no such plural form. It has ${names}.`);
    } else {
      for (const problem of problemsOf(text, source, neededPlaceholders(category, english, rules)))
        report(formKey, problem);
    }
  }
}

/** @type {(pattern: RegExp, text?: string) => string[]} */
const findAll = (pattern, text = "") => [...new Set(text.match(pattern))];

/**
 * A form for a single number may spell it out. Russian `_one` may not, because it also stands for 21.
 * @type {(category: string, english: Forms, rules: Rules) => string[]}
 */
function neededPlaceholders(category, english, { countsByCategory }) {
  if (!category) return findAll(placeholder, english.get(""));
  const counts = countsByCategory.get(category) ?? [0];
  if (counts.length !== 1) return findAll(placeholder, english.get("other"));
  return findAll(placeholder, english.get(category) ?? english.get("other")).filter((name) => name !== "{{count}}");
}

/** @type {(text: string, english: string, needed: string[]) => Generator<string>} */
function* problemsOf(text, english, needed) {
  const [words, englishWords] = [text.replace(placeholder, " "), english.replace(placeholder, " ")];
  if (/\{\{|\}\}|\$t\(/.test(words) || (/[{}]/.test(words) && !/[{}]/.test(englishWords))) {
    yield "A placeholder is malformed. Write {{name}} with the English name, without spaces, formats or $t().";
  } else {
    for (const name of needed) if (!text.includes(name)) yield `The placeholder ${name} is missing.`;
  }
  if (!text.trim() && /\p{L}/u.test(englishWords)) yield 'This text is blank. Write "" to show the English one.';
  for (const name of findAll(placeholder, text)) {
    if (!english.includes(name)) yield `The English text has no placeholder ${name}.`;
  }
  for (const tag of findAll(htmlTag, text)) {
    if (!english.includes(tag)) yield `Remove ${tag}. Texts can't contain HTML.`;
  }
  for (const character of findAll(controlCharacter, text)) {
    const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
    if (character !== "\n") yield `Remove the control character U+${code}.`;
    else if (!english.includes("\n")) yield "Remove the line break. The English text has one line.";
  }
}

/** @type {(description: Record<string, unknown>, report: Report) => void} */
export function checkDescription({ name, machineTranslated, ...others }, report) {
  if (typeof name !== "string" || !name.trim() || name.match(controlCharacter) || name.match(htmlTag)) {
    report("name", 'This must be the name of the language in plain text, such as "Deutsch".');
  }
  if (typeof machineTranslated !== "boolean") report("machineTranslated", "This must be true or false.");
  for (const key of Object.keys(others)) report(key, "The only keys are name and machineTranslated.");
}

/** @param {string} name */
export function problemOfFolderName(name) {
  const problem = "Name the folder with a BCP 47 language tag, such as fr, pt-BR or zh-Hans.";
  try {
    const { baseName, language } = new Intl.Locale(name.replaceAll("_", "-"));
    if (language.length > 3) return problem; // "french" is well-formed
    return baseName === name ? undefined : `Rename the folder to ${baseName}.`;
  } catch {
    return problem;
  }
}
