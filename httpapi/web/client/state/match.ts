import letters from "equal-letters";
import { asciiDigits } from "../text/digits";

/** A text without accents and capitals. `originalIndexes` says where each character comes from. */
interface Folded {
  text: string;
  originalIndexes: number[];
}

/** The server's table of equal letters. Package protocol/letters explains it. */
const equalLetters = new Map(Object.entries(letters.plain));
for (const [variants, usual] of Object.entries(letters.variants)) {
  for (const [i, variant] of [...variants].entries()) equalLetters.set(variant, usual.charAt(i));
}

/** A character with the mark that tells パ from ハ, which can be a character of its own. */
const characters = /.[\u3099\u309a\uff9e\uff9f]?/gsu;
const ignored = /(?![\u3099\u309a])[\p{M}\p{Cf}]|\u0640/gu;

function foldCharacter(character: string) {
  const plain = character.normalize("NFKD").replace(ignored, "").toLowerCase();
  const folded = asciiDigits(plain).replace(/[^ -~]/g, (letter) => equalLetters.get(letter) ?? letter);
  // Korean stays in parts, so that a half-typed syllable matches.
  return /[\u3099\u309a]/.test(folded) ? folded.normalize() : folded;
}

/** Like `fold`, and remembers where each character comes from. */
function foldWithIndexes(original: string): Folded {
  const originalIndexes: number[] = [];
  let text = "";
  let index = 0;
  for (const character of original.match(characters) ?? []) {
    const folded = foldCharacter(character);
    for (let i = 0; i < folded.length; i++) originalIndexes.push(index);
    text += folded;
    index += character.length;
  }
  originalIndexes.push(index);
  return { text, originalIndexes };
}

/** Removes accents, capitals and variants of letters: "Café" becomes "cafe", and ゲーム becomes げーむ. */
export const fold = (text: string) => foldWithIndexes(text).text;

/** Whether a text begins in Thai, Lao, Korean, Japanese or Chinese, where a word or a given name needs no space before it. */
export const startsAnywhere = (text: string) => /^[\u0e00-\u0eff\u1100-\u11ff\u3040-\u9fff]/.test(text);

export interface Match {
  /** Higher is better. */
  score: number;
  /** The part of the name that matches. */
  from: number;
  to: number;
}

/** The lowest scores of a name that equals the typed text but for decoration, and of one with a word that begins so. */
export const sameName = 90;
const wordStart = 60;

/** Takes the decoration off a name such as 🤣┃memes. People also use two letters as separators. */
export const bareName = (name: string) =>
  /(?![丨ㅣ\u1175])[\p{L}\p{N}](?:.*[\p{L}\p{N}])?\p{M}*/u.exec(name)?.[0] ?? name;

/** Compares a name with a typed text, which must come from `fold`. Returns undefined if they do not match. */
export function match(name: string, typed: string): Match | undefined {
  const { text, originalIndexes } = foldWithIndexes(name);
  const matchAt = (index: number, length: number, score: number): Match => ({
    score,
    from: originalIndexes[index] ?? 0,
    to: originalIndexes[index + length] ?? name.length,
  });
  if (text === typed) return matchAt(0, typed.length, 100);
  const bare = bareName(text);
  if (bare === typed) return matchAt(text.indexOf(typed), typed.length, sameName);
  if (text.startsWith(typed) || bare.startsWith(typed)) return matchAt(text.indexOf(typed), typed.length, 80);
  const words = [...text.matchAll(/[\p{L}\p{N}]+/gu)];
  const word = words.find(({ index }) => text.startsWith(typed, index));
  if (word) return matchAt(word.index, typed.length, wordStart);
  const inside = text.indexOf(typed);
  if (inside >= 0) return matchAt(inside, typed.length, startsAnywhere(typed) ? wordStart : 40);
  // "tg" finds timber-and-glue, and "log build" finds build-log.
  const initials = words.map(([all]) => all[0]).join("");
  if (typed.length > 1 && initials.startsWith(typed)) return matchAt(0, 0, 35);
  const parts = typed.split(/\s+/).filter(Boolean);
  if (parts.length > 1 && parts.every((part) => text.includes(part))) return matchAt(0, 0, 30);
  return undefined;
}

/** The candidates with a word that begins like the typed text, the best first. Of equal names, an earlier one counts more. */
export function rankByName<T>(typed: string, candidates: readonly T[], namesOf: (candidate: T) => string[]) {
  const wanted = fold(typed);
  const scoreOf = (name: string, index: number) => {
    const score = (name && match(name, wanted)?.score) || 0;
    return score > sameName ? score - index : score;
  };
  return candidates
    .map((candidate) => ({ candidate, score: Math.max(...namesOf(candidate).map(scoreOf)) }))
    .filter(({ score }) => score >= wordStart)
    .sort((a, b) => b.score - a.score);
}

/** Shorter words are marked only at the beginning of a word. */
const minLengthInside = 3;

const withoutArabicArticle = (word: string) => word.replace(/^(?:[وفبك]?ال|لل)(?=...)/, "");

/** A root of three Latin letters with an ending. Many other words begin with the same letters. */
const shortForm = /^..(.)(e?[nsx]?|\1?(ed|ing)|d)$/;

/** Guesses which form of a word the server has found in a folded text: the one that shares the longest beginning. */
function formIn(text: string, word: string) {
  if (text.includes(word) || startsAnywhere(word)) return word;
  const bare = withoutArabicArticle(word);
  const wordsOfText = text.match(/[\p{L}\p{N}]+/gu) ?? [];
  const minLength = Math.max(3, Math.floor(bare.length / 2));
  for (let length = bare.length; length >= minLength; length--) {
    const forms = wordsOfText.filter((other) => withoutArabicArticle(other).startsWith(bare.slice(0, length)));
    const form =
      length > 3 || !/^[a-z]/.test(bare)
        ? forms[0]
        : shortForm.test(bare) && forms.find((other) => shortForm.test(other));
    if (form) return form;
  }
  return word;
}

/** Finds the words of a search, or other forms of them, in a text. The results are in order and do not overlap. */
export function placesOf(original: string, searched: string[]): [from: number, to: number][] {
  const { text, originalIndexes } = foldWithIndexes(original);
  const words = searched.map((word) => formIn(text, word));
  const places: [number, number][] = [];
  for (let place = 0; place < text.length; place++) {
    const isInsideWord = /[\p{L}\p{N}]/u.test(text[place - 1] ?? "");
    const word = words.find(
      (word) =>
        (word.length >= minLengthInside || !isInsideWord || startsAnywhere(word)) && text.startsWith(word, place),
    );
    if (!word) continue;
    places.push([originalIndexes[place] ?? 0, originalIndexes[place + word.length] ?? original.length]);
    place += word.length - 1;
  }
  return places;
}

/** The words of a search. Like the server, it drops elided ones, as in "l'ami". */
export const wordsOf = (query: string): string[] =>
  fold(query)
    .replace(/(?<![\p{L}'’])([cdjlmnst]|(jus|lors|puis)?qu)['’](?=\p{L})/gu, "")
    .match(/[\p{L}\p{N}]+/gu) ?? [];
