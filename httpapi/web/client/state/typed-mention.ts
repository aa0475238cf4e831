import { parse } from "../grammar/parse";
import { allNodes, isWord } from "../grammar/tree";
import type { SpanInput } from "../sdk/types";
import { type DraftSpan, isTyped, mergeSpans, plainSpan } from "./draft-span";
import { bareName } from "./match";
import type { Mentionable } from "./suggestion";
import { nameOf } from "./user";

/** Only this many "@" and "#" of a message can begin a mention. A message can't have more spans anyway. */
const maxSigns = 100;

/** Turns the full-width characters of East Asian keyboards into ASCII. The length stays the same. */
const narrow = (text: string) => text.replace(/[\u3000！-～]/g, (char) => char.normalize("NFKC"));

/** Returns the mention with which a text begins. The text has no full-width characters. */
type Matcher = (text: string) => SpanInput | undefined;

/** The spans of a draft as they are sent: with what `match` finds, but without mentions in code and links. */
function withMatches(draft: readonly DraftSpan[], match: Matcher): SpanInput[] {
  const spans: SpanInput[] = [];
  let signs = 0;
  for (const span of draft) {
    const typed = span.text ?? "";
    const text = narrow(typed);
    let end = 0; // of the last mention in the text
    for (const { index } of isTyped(span) ? text.matchAll(/[@#](?=\S)/g) : []) {
      const before = text[index - 1] ?? " ";
      // ann@example.org and example.org/@channel mention no one, but @ann/@ben does.
      const isInside = index < end || isWord(before) || /[@#=]/.test(before) || (before === "/" && index > end + 1);
      const mention = !isInside && signs++ < maxSigns && match(text.slice(index));
      if (!mention) continue;
      mention.text = typed.slice(index, index + (mention.text?.length ?? 0));
      spans.push(plainSpan(typed.slice(end, index)), mention);
      end = index + mention.text.length;
    }
    spans.push(span.type === "PLAINTEXT" ? plainSpan(typed.slice(end)) : span);
  }
  return withoutHidden(spans);
}

/** Turns the mentions and emoji into text that readers see as text, as in code and links. */
export function withoutHidden(spans: readonly SpanInput[]): SpanInput[] {
  const shown = new Set(allNodes(parse(spans)).map(({ span }) => span));
  return mergeSpans(spans.map((span, i) => (shown.has(i) ? span : plainSpan(span.text ?? ""))));
}

/** Turns the typed names in a draft into mentions. */
export const withMentions = (draft: readonly DraftSpan[], known: readonly Mentionable[]) =>
  withMatches(draft, (text) => bestMatch(text, known));

/**
 * The longest name wins, then one in the same case, then a username, then the name that is shown, then a display name that a
 * nickname hides. If two people fit equally well, the text mentions neither.
 */
function bestMatch(text: string, known: readonly Mentionable[]): SpanInput | undefined {
  let best: { score: number; span?: SpanInput; userId?: string } = { score: 0 };
  for (const { label, user, span } of known) {
    for (const name of user ? [`@${user.username}`, label, `@${nameOf(user)}`] : namesOf(label)) {
      const typed = text.slice(0, name.length);
      if (typed.toLowerCase() !== narrow(name).toLowerCase() || continuesName(text, name.length)) continue;
      const rank = !user
        ? span.aliasId || span.roleId
          ? 1
          : 3
        : name === `@${user.username}`
          ? 2
          : name === label
            ? 0
            : -0.5;
      const score = name.length * 8 + (typed === narrow(name) ? 4 : 0) + (user || name === label ? rank : 0);
      if (score > best.score) best = { score, span: { ...span, text: typed }, userId: user?.id };
      else if (score === best.score && user?.id !== best.userId) best.span = undefined;
    }
  }
  return best.span;
}

const namesOf = (label: string) => (label[0] === "#" ? [label, `#${bareName(label)}`] : [label]);

/**
 * What follows a name without a space: honorifics, particles, and words with which a request begins. Other letters may
 * belong to the name of someone else, as 明 does in @李明.
 */
const afterName = [
  /^(?:さん|さま|くん|ちゃん|[様君氏殿はをへ]|先生|先輩|選手|部長|課長|社長|チャンネル)/,
  /^(?:[你您请請的里裡]|老师|老師|同学|同學|谢谢|謝謝|麻烦|麻煩|频道|頻道)/,
  /^(?:[님씨께]|에게|한테|에서|선배|선생|채널|(?:[아야이가은는을를도의에와과랑형]|이랑|으?로|언니|오빠|누나)(?!\p{L}))/u,
  /^(?:ครับ|ค่ะ|คะ)/,
];

/** Whether the letter at an index belongs to the name before it, in a script without spaces. */
function continuesUnspacedName(text: string, at: number): boolean {
  // Any words can follow a Chinese name. But one more character may belong to a name, and @张伟公司.中国 is a domain.
  if (/\p{sc=Han}{2}$/u.test(text.slice(0, at)) && /^\p{sc=Han}{2}(?!\p{L}*\.\p{L})/u.test(text.slice(at)))
    return false;
  const pair = text.slice(at - 1, at + 1);
  if (isWord(pair[0]) || !/^[\p{L}\p{M}]\p{L}|\p{L}\p{M}/u.test(pair)) return false;
  const beginsParticle = /[\p{sc=Han}\p{sc=Katakana}ー]\p{sc=Hiragana}/u.test(pair);
  return !beginsParticle && !afterName.some((pattern) => pattern.test(text.slice(at)));
}

/** Whether a name goes on at an index, as @ann does in @anna, @ann-kathrin and @ann@example.org. */
function continuesName(text: string, at: number): boolean {
  const next = text[at] ?? "";
  return isWord(next) || continuesUnspacedName(text, at) || (/[_./@-]/.test(next) && isWord(text[at + 1]));
}

/** The index after the word or the single other character at an index. */
function wordEnd(text: string, at: number): number {
  let end = at;
  while (isWord(text[end])) end++;
  return end > at ? end : at + ([...text.slice(at, at + 2)][0]?.length ?? 0);
}

/** The beginning of a name that may belong to a member. */
export interface TypedName {
  firstWord: string;
  twoWords: string;
}

/** A message is searched for this many different names, of at most this many characters. */
const maxNames = 20;
const longestName = 64;

/** What to search for to resolve the typed names of a draft. */
export function typedNames(draft: readonly DraftSpan[]): TypedName[] {
  const names = new Map<SpanInput, TypedName>();
  const spans = withMatches(draft, (text) => {
    if (text[0] !== "@") return undefined;
    const end = wordEnd(text, 1);
    const secondEnd = wordEnd(text, /[\s_.-]/.test(text[end] ?? "") ? end + 1 : end);
    const span: SpanInput = { type: "USER_MENTION", text: text.slice(0, end) };
    if (end <= longestName)
      names.set(span, { firstWord: text.slice(1, end), twoWords: text.slice(1, secondEnd).trim() });
    return span;
  });
  const found = spans.flatMap((span) => names.get(span) ?? []);
  const words = [...new Set(found.map(({ firstWord }) => firstWord))].slice(0, maxNames);
  return found.filter(({ firstWord }) => words.includes(firstWord));
}
