import type { CommandOption } from "../sdk/types";
import { plainText } from "../state/draft";
import type { DraftSpan } from "../state/draft-span";
import { isCalled, labelOf, type SlashCommand } from "./catalog";

// A command is the text of the draft: "/role add member:@Mara reason:helps a lot". So it can be pasted, edited and undone
// like any text, and survives a reload. What the user has chosen from a list is a span with a value.

export interface Range {
  from: number;
  to: number;
}

/** An option in the text. Its range is that of the value, without the white space around it. */
export interface TypedOption extends Range {
  option: CommandOption;
  /** The index of the option's name. The first option needs no name, and then this equals `from`. */
  start: number;
  text: string;
  /** The parts of the value. */
  spans: DraftSpan[];
}

export interface TypedCommand {
  /** Undefined if the text names no command, lacks the subcommand, or fits several bots. */
  slash?: SlashCommand;
  /** What the user may mean. If it's empty, the text is a message. */
  candidates: SlashCommand[];
  /** The index after the name of the command. */
  nameEnd: number;
  options: TypedOption[];
  /** Text for which no option is left. */
  stray?: Range;
}

/** A span for something that the user has chosen. It keeps its value for as long as its text is unchanged. */
export const chosenSpan = (text: string, value: string): DraftSpan => ({
  type: "PLAINTEXT",
  text,
  isLiteral: true,
  value,
});

/** The value of an option that consists of exactly one chosen span. */
export const chosenValue = ({ spans }: TypedOption) => (spans.length === 1 ? spans[0]?.value : undefined);

export function parseCommand(draft: readonly DraftSpan[], all: readonly SlashCommand[]): TypedCommand {
  const text = plainText(draft);
  const words = /^\/\S/.test(text) ? [...text.slice(1).matchAll(/\S+/g)].slice(0, 3) : [];
  /** How many words of a command's name the text has. */
  const depthOf = ({ path }: SlashCommand) => {
    const differing = path.findIndex((part, i) => !isCalled(part, words[i]?.[0] ?? ""));
    return differing < 0 ? path.length : differing;
  };
  const chosen = all.filter((one) => one.key === draft[0]?.value && depthOf(one) === one.path.length);
  const depth = (chosen.length > 0 ? chosen : all).reduce((most, one) => Math.max(most, depthOf(one)), 0);
  const last = words[depth - 1];
  if (!last) return { candidates: [], nameEnd: text.length, options: [] };
  const candidates = chosen.length > 0 ? chosen : all.filter((one) => depthOf(one) === depth);
  const nameEnd = 1 + last.index + last[0].length;
  const [slash, rival] = candidates.filter(({ path }) => path.length === depth);
  if (slash && !rival) return { slash, candidates, nameEnd, ...parseOptions(draft, nameEnd, slash.options) };
  // A misspelled subcommand counts as part of the name, so that a choice replaces it.
  const subcommand = slash ? "" : (/^(?:[ \t]+[^\s:]+(?!\S)){0,2}/.exec(text.slice(nameEnd))?.[0] ?? "");
  return { candidates, nameEnd: nameEnd + subcommand.length, options: [] };
}

/** Whether a text begins like a command with a named option: "/role add member:@mara". */
export const looksLikeCommand = (text: string) => /^\/([\p{L}\d_-]+ +){1,3}\p{L}[\p{L}\d_-]*:[^\s/\\:]/u.test(text);

/** Only the first "name:" of each option begins a value, and not inside of something chosen. */
function parseOptions(draft: readonly DraftSpan[], nameEnd: number, defined: CommandOption[]) {
  const text = plainText(draft);
  const names: { option: CommandOption; start: number; end: number }[] = [];
  const unnamed = () => defined.filter((option) => !names.some((name) => name.option === option));
  for (const { 0: all, 1: word = "", index } of text.matchAll(/(?<=\s)([^\s:]+):/g)) {
    const option = index > nameEnd && unnamed().find((one) => isCalled(one, word));
    if (option && slice(draft, index, index + 1)[0]?.value === undefined)
      names.push({ option, start: index, end: index + all.length });
  }
  const read = (begin: number, end = text.length) => {
    const raw = text.slice(begin, end);
    const from = raw.trim() ? end - raw.trimStart().length : begin;
    const to = from + raw.trim().length;
    return { from, to, text: raw.trim(), spans: slice(draft, from, to) };
  };
  const options: TypedOption[] = names.map(({ option, start, end }, i) => ({
    option,
    start,
    ...read(end, names[i + 1]?.start),
  }));
  const leading = read(nameEnd, names[0]?.start);
  const [first] = unnamed();
  if (!leading.text) return { options };
  if (!first) return { options, stray: { from: leading.from, to: leading.to } };
  return { options: [{ option: first, start: leading.from, ...leading }, ...options] };
}

/** The spans in a range of the text, cut to it. */
function slice(draft: readonly DraftSpan[], from: number, to: number): DraftSpan[] {
  let end = 0;
  return draft.flatMap((span) => {
    const start = end;
    end += span.text?.length ?? 0;
    const text = span.text?.slice(Math.max(0, from - start), Math.max(0, to - start));
    return text ? { ...span, text } : [];
  });
}

export const typedOption = ({ options }: TypedCommand, option: CommandOption | undefined) =>
  options.find((typed) => typed.option === option);

/** The options that the text doesn't have yet. */
export const missingOptions = (typed: TypedCommand) =>
  typed.slash?.options.filter((option) => !typedOption(typed, option)) ?? [];

/** What the user may be typing at the cursor. Both can be set: "reason:too lo" may go on as "loud" or "log:". */
export interface CursorPlace {
  /** The option whose value it is. */
  value?: TypedOption;
  /** The options whose name begins with the word in the range. */
  names?: Range & { options: CommandOption[] };
}

export function placeOfCursor(typed: TypedCommand, text: string, cursor: number): CursorPlace {
  if (!typed.slash || cursor <= typed.nameEnd) return {};
  const current = typed.options.findLast(({ start }) => start < cursor);
  if (current && cursor < current.from) return { value: current };
  const from = text.slice(0, cursor).search(/\S*$/);
  const word = text.slice(from, cursor).toLowerCase();
  const isFirstWord = !current || from <= current.from;
  const isUnnamed = current && current.start === current.from;
  if (current && !isUnnamed && (isFirstWord || !current.text)) return { value: current };
  const hasEnded = current && !isFirstWord && endsBefore(current, from);
  const unused = isUnnamed && isFirstWord ? [current.option, ...missingOptions(typed)] : missingOptions(typed);
  // In running text, a list after each space would be in the way.
  const mayBeName = !/\S/.test(text[cursor] ?? "") && (isFirstWord || hasEnded || word.length > 1);
  const options = mayBeName ? unused.filter((option) => labelOf(option).toLowerCase().startsWith(word)) : [];
  return {
    value: hasEnded ? undefined : current,
    names: options.length > 0 ? { from, to: cursor, options } : undefined,
  };
}

/** Whether a value is complete before an index, because it was chosen or can't have several words. */
function endsBefore({ option, spans: [first], from, text }: TypedOption, index: number): boolean {
  if (first?.value !== undefined) return from + (first.text?.length ?? 0) < index;
  if (option.choices) return option.choices.some((choice) => isCalled(choice, text.slice(0, index - from).trim()));
  return !option.autocomplete && ["INTEGER", "NUMBER", "BOOLEAN"].includes(option.type);
}
