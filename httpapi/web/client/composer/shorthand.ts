import { parse } from "../grammar/parse";
import { plainText } from "../state/draft";
import { type DraftSpan, isTyped, mergeSpans, plainSpan, replaceRange, trimmed } from "../state/draft-span";

/** The commands that need no bot. Each appends a face to the text, or puts a mark around it. */
const commands = new Map<string, { face?: string; mark?: Mark }>([
  ["/shrug", { face: "¯\\_(ツ)_/¯" }],
  ["/tableflip", { face: "(╯°□°)╯︵ ┻━┻" }],
  ["/unflip", { face: "┬─┬ノ( º _ ºノ)" }],
  ["/me", { mark: "*" }],
  ["/spoiler", { mark: "||" }],
]);

/** The first word, unless it's a chosen mention, and the rest. */
function splitFirstWord(draft: readonly DraftSpan[]): [string, DraftSpan[]] {
  const [all = "", word = ""] = (draft[0] && isTyped(draft[0]) && /^(\S+) */.exec(plainText(draft))) || [];
  return [word.toLowerCase(), trimmed(replaceRange(draft, 0, all.length))];
}

export const isBuiltInCommand = (draft: readonly DraftSpan[]) => commands.has(splitFirstWord(draft)[0]);

/** Matches an escape, code or a bold mark, which all stay, or else a text in italics or in a spoiler. */
const markedText = {
  "*": /\\.|`+[^`]*`+|\*\*+|\*(?!\s)([^*`]*[^\s*`\\])\*/g,
  "||": /\\.|`+[^`]*`+|\|\|([^|`]*[^|`\\])\|\|/g,
};
type Mark = keyof typeof markedText;

/** Puts a mark around a draft, and removes it inside, where it would end the outer one. */
function surround(draft: readonly DraftSpan[], mark: Mark): DraftSpan[] {
  const unmarked = (span: DraftSpan) => plainText([span]).replace(markedText[mark], (all, inner) => inner ?? all);
  const inside = draft.map((span) => (isTyped(span) ? plainSpan(unmarked(span)) : span));
  return mergeSpans([plainSpan(mark), ...inside, plainSpan(mark)]);
}

const isHidden = (draft: readonly DraftSpan[]) =>
  parse(draft).every(({ children }) => children?.every(({ type }) => type === "spoiler"));

interface Expanded {
  spans: DraftSpan[];
  silent?: true;
  /** `/spoiler` can't hide all of the text, so it must not be sent. */
  isExposed?: true;
}

function expandCommand(draft: readonly DraftSpan[]): Expanded {
  const [word, rest] = splitFirstWord(draft);
  const { face, mark } = commands.get(word) ?? {};
  if (face) return { spans: mergeSpans([...rest, plainSpan(rest.length > 0 ? ` ${face}` : face)]) };
  if (!mark || rest.length === 0) return { spans: trimmed(draft) };
  const spans = surround(rest, mark);
  return mark === "||" && !isHidden(spans) ? { spans, isExposed: true } : { spans };
}

/** Applies `@silent` and the built-in commands. The draft must be untrimmed, because a space before them turns them off. */
export function expandShorthand(draft: readonly DraftSpan[], hasFiles: boolean): Expanded {
  const [word, rest] = splitFirstWord(draft);
  const isSilent = word === "@silent" && (rest.length > 0 || hasFiles);
  return isSilent ? { ...expandCommand(rest), silent: true } : expandCommand(draft);
}

// biome-ignore lint/complexity/useRegexLiterals: the compiler does not know this flag yet
const reaction = new RegExp("^\\+(:[\\p{L}\\p{M}\\p{N}_+\\-]+:|\\p{RGI_Emoji}\\uFE0F?)\\s*$", "v");

/** The emoji of "+:fire:", or of "+🔥", which is what choosing a suggestion leaves. */
export const typedReaction = (draft: readonly DraftSpan[]) => reaction.exec(plainText(draft))?.[1];
