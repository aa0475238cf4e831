import { maxOptionText } from "../sdk/limits";
import type { Choice, CommandOption, OptionValue } from "../sdk/types";
import type { DraftSpan } from "../state/draft-span";
import { bareName, fold } from "../state/match";
import type { Upload } from "../state/upload";
import { text } from "../text";
import { asciiDigits } from "../text/digits";
import { decimalSeparator } from "../text/format";
import { isCalled } from "./catalog";
import type { Entity } from "./entity";
import { chosenValue, type TypedCommand, type TypedOption, typedOption } from "./parse";

/** Why a command can't be sent. */
export interface Mistake {
  /** The name of the option that it is about, if any. */
  option?: string;
  message: string;
}

type Checked = string | Mistake;

const entityTypes = ["USER", "ROLE", "CHANNEL", "MENTIONABLE"];
export const takesEntity = ({ type }: CommandOption) => entityTypes.includes(type);

/** The only values of an option, if it has such a list. */
export const choicesOf = ({ type, choices }: CommandOption): Choice[] | undefined =>
  type === "BOOLEAN"
    ? [
        { name: text.command.yes, value: "true" },
        { name: text.command.no, value: "false" },
      ]
    : choices;

/** The value that the bot gets for an option that takes a text, a number or a choice. */
export function plainValue(typed: TypedOption, siblings: readonly CommandOption[]): Checked {
  const { option } = typed;
  const chosen = chosenValue(typed);
  const choices = choicesOf(option);
  if (choices) {
    const choice =
      choices.find(({ value }) => value === chosen) ??
      choices.find((one) => isCalled(one, typed.text)) ??
      choices.find(({ value }) => value.toLowerCase() === typed.text.toLowerCase());
    return choice?.value ?? { message: text.command.chooseFromList };
  }
  if (option.type !== "STRING") return numberValue(option, chosen ?? typed.text);
  // A backslash keeps "name:" from beginning an option.
  const unescaped = (all: string, name: string) => (siblings.some((one) => isCalled(one, name)) ? all.slice(1) : all);
  const value =
    chosen ??
    typed.spans
      .map(sourceOf)
      .join("")
      .replace(/(?<!\S)\\([^\s:]+):/g, unescaped);
  const { minLength = 0, maxLength = maxOptionText } = option;
  const { length } = [...value];
  if (length < minLength) return { message: text.form.tooShort(minLength) };
  return length > maxLength ? { message: text.form.tooLong(maxLength) } : value;
}

/** Bots get a mention in a text as its ID in angle brackets. */
function sourceOf({ userId, roleId, communityId, text }: DraftSpan): string {
  if (userId) return `<@${userId}>`;
  if (roleId) return `<@&${roleId}>`;
  return communityId ? `<#${communityId}>` : (text ?? "");
}

function numberValue({ type, minValue, maxValue }: CommandOption, typed: string): Checked {
  const source = asciiDigits(typed).replace(decimalSeparator(), ".");
  if (type === "INTEGER" && !/^[+-]?\d+$/.test(source)) return { message: text.form.wholeNumber };
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(source)) return { message: text.form.number };
  const value = Number(source);
  const [least, most] = [minValue ?? Number.MIN_SAFE_INTEGER, maxValue ?? Number.MAX_SAFE_INTEGER];
  if (value < least) return { message: text.form.atLeast(typedNumber(least)) };
  return value > most ? { message: text.form.atMost(typedNumber(most)) } : `${value}`;
}

/** A number as the user has to type it: without separators of thousands. */
const typedNumber = (value: number) => `${value}`.replace(".", decimalSeparator());

/** Says which numbers an option takes; undefined if it has no limits. */
export function rangeOf({ minValue, maxValue }: CommandOption): string | undefined {
  const [least, most] = [minValue, maxValue].map((limit) => (limit === undefined ? "" : typedNumber(limit)));
  if (least && most) return text.command.between({ min: least, max: most });
  return least ? text.command.atLeast(least) : most ? text.command.atMost(most) : undefined;
}

/** Loads the users, roles or channels that an option can take and that have a name in theirs. */
export type FindEntities = (option: CommandOption, name: string) => Promise<readonly Entity[]>;

/** A username is unique, so it wins over other names. An ID also reaches users who are not members. */
async function entityValue(typed: TypedOption, find: FindEntities): Promise<Checked> {
  const id = chosenValue(typed) ?? /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.exec(typed.text)?.[0];
  if (id) return id;
  const name = typed.text.replace(/^[@#＠＃]/, "").toLowerCase();
  const found = await find(typed.option, name);
  const byUsername = found.filter(({ user }) => user?.username.toLowerCase() === name);
  const byName = found.filter((one) => one.name.toLowerCase() === name);
  const byBareName = found.filter((one) => one.sign === "#" && bareName(fold(one.name)) === fold(name));
  const [match, rival] = [byUsername, byName].find((list) => list.length > 0) ?? byBareName;
  return rival ? { message: text.command.severalMatches } : (match?.id ?? { message: text.command.noMatch });
}

/** The files of the options that take one. An option that names no file gets the next one that is left. */
export function assignFiles(typed: TypedCommand, files: readonly Upload[]): Map<CommandOption, Upload> {
  const assigned = new Map<CommandOption, Upload>();
  const options = typed.slash?.options.filter(({ type }) => type === "ATTACHMENT") ?? [];
  const nameIn = (option: CommandOption) => typedOption(typed, option)?.text;
  for (const option of [...options.filter(nameIn), ...options.filter((one) => !nameIn(one))]) {
    const left = files.filter((file) => ![...assigned.values()].includes(file));
    const file = left.find(({ name }) => !nameIn(option) || name.trim() === nameIn(option));
    if (file) assigned.set(option, file);
  }
  return assigned;
}

/** Returns the values to send, or the first mistake. */
export async function readValues(
  typed: TypedCommand,
  files: readonly Upload[],
  find: FindEntities,
): Promise<OptionValue[] | Mistake> {
  if (!typed.slash) return { message: text.command.chooseCommand };
  if (typed.stray) return { message: text.command.strayText };
  const { options } = typed.slash;
  const assigned = assignFiles(typed, files);
  const check = (option: CommandOption) => {
    const value = typedOption(typed, option);
    const file = assigned.get(option);
    if (file) return file.file ?? { message: text.command.brokenFile };
    if (!value?.text) return option.required ? { message: text.command.required } : undefined;
    if (option.type === "ATTACHMENT") return { message: text.command.noFile };
    return takesEntity(option) ? entityValue(value, find) : plainValue(value, options);
  };
  const values: OptionValue[] = [];
  for (const option of [
    ...typed.options.map(({ option }) => option),
    ...options.filter((o) => !typedOption(typed, o)),
  ]) {
    const value = await check(option);
    if (typeof value === "object") return { ...value, option: option.name };
    if (value !== undefined) values.push({ name: option.name, value });
  }
  return values;
}

/** The values for a bot's autocomplete: the focused one as it is, and the others that are valid without a lookup. */
export const partialValues = (typed: TypedCommand, focused: TypedOption): OptionValue[] =>
  typed.options.flatMap((one) => {
    const { name, type } = one.option;
    if (one === focused) return { name, value: one.text };
    if (!one.text || type === "ATTACHMENT") return [];
    const value = takesEntity(one.option) ? chosenValue(one) : plainValue(one, typed.slash?.options ?? []);
    return typeof value === "string" ? { name, value } : [];
  });
