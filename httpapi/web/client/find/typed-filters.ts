import { fold, rankByName, sameName } from "../state/match";
import { language } from "../text";
import { asciiDigits } from "../text/digits";

/** The filters that can be typed into the search field, as in `from:bea`. */
const names = ["from", "mentions", "in", "has", "pinned", "before", "after", "during"] as const;
export type FilterName = (typeof names)[number];

export interface TypedSearch {
  /** What remains without the filters. */
  words: string;
  values: [name: FilterName, value: string, isNegated?: true][];
  /** The words and phrases after a minus sign, separated by commas. */
  exclude?: string;
}

const anyName = names.join("|");

/** Matches a phrase, in which nothing is a filter, or else a filter. A value with spaces needs quotation marks. */
const phraseOrFilter = new RegExp(
  `["“„][^"“”]*["“”]|(?<=^|\\s)-?(${anyName}):(?: +(?! |-?(?:${anyName}):))?(?:[@#＠＃]?["“„]([^"“”]*)["“”]?|[@#＠＃]?(\\S*))`,
  "gi",
);

/** Matches a phrase, or else what is excluded. An option, such as --force, is an ordinary word. */
const phraseOrExclusion = /["“„][^"“”]*["“”]|(?<=^|\s)-(?:["“„]([^"“”]*)["“”]?|([^\s-]\S*))/g;

/** What the server can exclude. Without it, as in "->", a minus sign is ordinary text. */
const searchable = /[\p{L}\p{N}\p{So}]/u;

/** French, Russian and Arabic quote with guillemets. */
const withPlainQuotes = (typed: string) => typed.replace(/[«»]/g, '"');

/** Separates the filters from the words. A filter without a value is ignored. */
export function parseSearch(typed: string): TypedSearch {
  const values: TypedSearch["values"] = [];
  const rest = withPlainQuotes(typed).replace(phraseOrFilter, (all, name?: string, quoted?: string, plain?: string) => {
    if (!name) return all;
    const value = (quoted ?? plain)?.trim();
    const filter = name.toLowerCase() as FilterName;
    if (value) values.push(all.startsWith("-") ? [filter, value, true] : [filter, value]);
    return "";
  });
  const isOnlyNumber = /^-\d[\d.,]*$/.test(rest.trim());
  const excluded: string[] = [];
  const words = rest.replace(phraseOrExclusion, (all, phrase?: string, word?: string) => {
    if (isOnlyNumber || (word && !searchable.test(word))) return all;
    const entry = phrase ?? word;
    if (entry) excluded.push(entry.replaceAll(",", " "));
    return entry ? "" : all;
  });
  return { words: words.replace(/\s+/g, " ").trim(), values, ...(excluded.length > 0 && { exclude: excluded.join() }) };
}

/** The filter at the end of the text, which the user is still typing. */
export function openFilter(typed: string) {
  const last = [...withPlainQuotes(typed).matchAll(phraseOrFilter)].at(-1);
  if (!last?.[1] || last.index + last[0].length < typed.length) return undefined;
  const name = last[1].toLowerCase() as FilterName;
  const sign = last[0].startsWith("-") ? "-" : "";
  const completed = (value: string) =>
    `${typed.slice(0, last.index)}${sign}${name}:${/\s/.test(value) ? `"${value}"` : value} `;
  return { name, part: last[2] ?? last[3] ?? "", completed };
}

/** The time from `start` until just before `end`. */
export interface Period {
  start: Date;
  end: Date;
}

/** 0 for "today" and 1 for "yesterday", in English or the user's language. */
function daysAgoOf(word: string): number | undefined {
  const formats = ["en", language].map((tag) => new Intl.RelativeTimeFormat(tag, { numeric: "auto" }));
  const comparable = (name: string) => fold(name).replace("’", "'");
  return [0, 1].find((days) => formats.some((format) => comparable(format.format(-days, "day")) === comparable(word)));
}

/** The period that "2024-03-14", "14.3.2024", "2024-03", "2024", "today" or "yesterday" means in the user's time zone. */
export function periodOf(value: string, now = new Date()): Period | undefined {
  const daysAgo = daysAgoOf(value);
  if (daysAgo !== undefined) return dayOf(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo);
  const iso = asciiDigits(value).replace(/^(\d+)\.(\d+)\.(\d+)$/, "$3-$2-$1");
  if (!/^[12]\d{3}(-\d\d?){0,2}$/.test(iso)) return undefined;
  const [year = 0, month, day] = iso.split("-").map(Number);
  if (month === undefined) return { start: new Date(year, 0), end: new Date(year + 1, 0) };
  const period =
    day === undefined ? { start: new Date(year, month - 1), end: new Date(year, month) } : dayOf(year, month - 1, day);
  return period.start.getMonth() === month - 1 ? period : undefined; // Date turns 30 February into a day in March
}

const dayOf = (year: number, monthIndex: number, day: number): Period => ({
  start: new Date(year, monthIndex, day),
  end: new Date(year, monthIndex, day + 1),
});

/** The candidate with this name, else the one that fits better than all others. */
export function findNamed<T>(
  name: string,
  candidates: readonly T[],
  namesOf: (candidate: T) => string[],
): T | undefined {
  const [best, next] = rankByName(name, candidates, namesOf);
  return best && (best.score >= sameName || best.score !== next?.score) ? best.candidate : undefined;
}
