import type { BotCommand, CommandOption } from "../sdk/types";
import { fold } from "../state/match";
import { botLocales } from "./locale";

type Translations = Record<string, string> | undefined;

const translated = (original: string, all: Translations) =>
  botLocales()
    .map((locale) => all?.[locale])
    .find(Boolean) ?? original;

interface Named {
  name: string;
  names?: Translations;
}

/** The name of a command, option or choice in the user's language. */
export const labelOf = ({ name, names }: Named) => translated(name, names);

export const descriptionOf = (described: { description?: string; descriptions?: Translations }) =>
  translated(described.description ?? "", described.descriptions);

/** Whether a text is the translated or the original name, so that instructions in either language can be pasted. */
export const isCalled = (named: Named, typed: string) =>
  [labelOf(named), named.name].some((name) => name.toLowerCase() === typed.toLowerCase());

/** What the user can run by typing: a command without subcommands, or a subcommand. */
export interface SlashCommand {
  key: string;
  command: BotCommand;
  /** The command, then its group and subcommand if it has them. */
  path: Named[];
  /** "role add" */
  label: string;
  description: string;
  options: CommandOption[];
}

export const slashCommandsOf = (all: readonly BotCommand[]): SlashCommand[] =>
  all.flatMap((command) => (command.type === "CHAT" ? leavesOf(command, [command], command) : []));

function leavesOf(command: BotCommand, path: Named[], last: BotCommand | CommandOption): SlashCommand[] {
  const { options = [] } = last;
  if (options.some(({ type }) => type === "SUBCOMMAND" || type === "GROUP"))
    return options.flatMap((option) => leavesOf(command, [...path, option], option));
  if (last.type === "GROUP") return [];
  const key = [command.id, ...path.map(({ name }) => name)].join(" ");
  return [{ key, command, path, label: path.map(labelOf).join(" "), description: descriptionOf(last), options }];
}

/** The label of a bot's command, given its original name: "role add". It stays as it is if the command is unknown. */
export function labelOfUsed(all: readonly BotCommand[], botId: string | null, name: string) {
  const own = all.filter((command) => command.botId === botId);
  const slash = slashCommandsOf(own).find(({ path }) => path.map((part) => part.name).join(" ") === name);
  return slash?.label ?? labelOf(own.find((command) => command.name === name) ?? { name });
}

/** Whether a text has all typed words, in any case and with any accents. */
export const hasWords = (text: string, typed: string) =>
  fold(typed)
    .split(/\s+/)
    .every((word) => fold(text).includes(word));

/** 0 if a name begins with the typed text, 1 if one of its words does, and otherwise 2. */
export function rankOf({ label, path }: SlashCommand, typed: string): number {
  const names = [label, path.map(({ name }) => name).join(" ")].map(fold);
  const start = fold(typed).replace(/\s+/g, " ");
  if (names.some((name) => name.startsWith(start))) return 0;
  return names.some((name) => name.replace(/[-_]/g, " ").includes(` ${start}`)) ? 1 : 2;
}

/** The commands that fit to the text after the slash. Those of one bot follow each other, and the best come first. */
export function findCommands(all: readonly SlashCommand[], typed: string, botName: (id: string) => string) {
  const found = all
    .map((one) => ({ one, rank: rankOf(one, typed), bot: botName(one.command.botId) }))
    .filter(({ one, rank, bot }) => rank < 2 || hasWords(`${one.label} ${one.description} ${bot}`, typed))
    .sort((a, b) => a.rank - b.rank || a.bot.localeCompare(b.bot) || a.one.label.localeCompare(b.one.label))
    .map(({ one }) => one);
  const bots = [...new Set(found.map(({ command }) => command.botId))];
  return bots.flatMap((botId) => found.filter(({ command }) => command.botId === botId));
}
