import { plainText } from "../state/draft";
import { type DraftSpan, isTyped, mergeSpans, plainSpan, replaceRange, trimmed } from "../state/draft-span";

/** The commands that need no bot. Each appends a face to the text, or puts a mark around it. */
const commands = new Map<string, { face?: string; mark?: string }>([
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

function expandCommand(draft: readonly DraftSpan[]): DraftSpan[] {
  const [word, rest] = splitFirstWord(draft);
  const { face, mark } = commands.get(word) ?? {};
  if (face) return mergeSpans([...rest, plainSpan(rest.length > 0 ? ` ${face}` : face)]);
  return mark && rest.length > 0 ? mergeSpans([plainSpan(mark), ...rest, plainSpan(mark)]) : trimmed(draft);
}

/** Applies `@silent` and the built-in commands. The draft must be untrimmed, because a space before them turns them off. */
export function expandShorthand(draft: readonly DraftSpan[], hasFiles: boolean): { spans: DraftSpan[]; silent?: true } {
  const [word, rest] = splitFirstWord(draft);
  const isSilent = word === "@silent" && (rest.length > 0 || hasFiles);
  return isSilent ? { spans: expandCommand(rest), silent: true } : { spans: expandCommand(draft) };
}

// biome-ignore lint/complexity/useRegexLiterals: the compiler does not know this flag yet
const reaction = new RegExp("^\\+(:[\\w+\\-]+:|\\p{RGI_Emoji}\\uFE0F?)\\s*$", "v");

/** The emoji of "+:fire:", or of "+🔥", which is what choosing a suggestion leaves. */
export const typedReaction = (draft: readonly DraftSpan[]) => reaction.exec(plainText(draft))?.[1];
