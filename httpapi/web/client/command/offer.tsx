import { Paperclip, Upload } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { choicesFor, findPrefix, useLoadedChoices } from "../composer/completion";
import { AnyEmoji } from "../emoji/image";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import type { Choice, CommandOption } from "../sdk/types";
import { type Conversation, conversationFields } from "../state/conversation";
import type { DraftSpan } from "../state/draft-span";
import { uploadsOf } from "../state/upload";
import { userOf } from "../state/user";
import { text as words } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { Autocomplete } from "./autocomplete";
import { descriptionOf, findCommands, hasWords, labelOf, rankOf, type SlashCommand } from "./catalog";
import { useEntities } from "./entity";
import { entityItem, type Item } from "./option-list";
import {
  type CursorPlace,
  chosenSpan,
  chosenValue,
  missingOptions,
  type Range,
  type TypedCommand,
  type TypedOption,
} from "./parse";
import { botName } from "./usable";
import { choicesOf, partialValues, takesEntity } from "./value";

/** A change of the text. The range is replaced by `before`, the span and `after`. */
export interface Edit extends Range {
  before?: string;
  span?: DraftSpan;
  after?: string;
}

/** An item without an edit opens the browser's file dialog. */
export interface Suggestion extends Item {
  edit?: Edit;
}

/** What the list above the text box has. */
export interface Offer {
  label: string;
  items: Suggestion[];
  /** Whether Enter takes the first item. Otherwise it sends the text, until the user moves into the list. */
  isEager?: boolean;
  note?: string;
}

/** The state of the text box. */
export interface Typing {
  where: Conversation;
  parentId?: string;
  all: readonly SlashCommand[];
  text: string;
  cursor: number;
  typed: TypedCommand;
  place: CursorPlace;
}

const maxListed = 200;

export const BotAvatar = ({ id }: { id: string }) => (
  <Avatar user={userOf(id) ?? { id, avatarUrl: null }} size="tiny" />
);

/** The fields by which a request names a command. */
export const commandFields = ({ command, path }: SlashCommand, parentMessageId?: string) => ({
  parentMessageId,
  commandId: command.id,
  subcommand: path.slice(1).map(({ name }) => name),
});

const nameOfRequired = (options: CommandOption[]) => {
  const next = options.find(({ required }) => required);
  return next ? `${labelOf(next)}:` : "";
};

function offerCommands({ all, text, typed: { slash, candidates, nameEnd } }: Typing): Offer {
  const query = text.slice(1, nameEnd);
  const hasRest = text.slice(nameEnd).trim() !== "";
  const matches = findCommands(candidates.length > 0 && text.length > nameEnd ? candidates : all, query, botName);
  const found = matches.length > 0 ? matches : findCommands(candidates, "", botName);
  const items = found.slice(0, maxListed).map((one): Suggestion => {
    const { botId } = one.command;
    const span = chosenSpan(`/${one.label}`, one.key);
    return {
      key: one.key,
      name: `/${one.label}`,
      detail: one.options.map((option) => (option.required ? labelOf(option) : `[${labelOf(option)}]`)).join(" "),
      description: one.description,
      group: { key: botId, name: botName(botId), picture: <BotAvatar id={botId} /> },
      edit: hasRest
        ? { from: 0, to: nameEnd, span }
        : { from: 0, to: text.length, span, after: ` ${nameOfRequired(one.options)}` },
    };
  });
  const isEager = !slash && found[0] && (candidates.length > 0 || rankOf(found[0], query) < 2);
  const note = found.length > maxListed ? words.command.moreCommands : undefined;
  return { label: words.command.commands, items, isEager, note };
}

const offerNames = ({ from, to, options }: NonNullable<CursorPlace["names"]>): Offer => ({
  label: words.command.options,
  items: options.map((option) => ({
    key: option.name,
    name: labelOf(option),
    detail: option.required ? undefined : words.command.optional,
    description: descriptionOf(option),
    edit: { from, to, after: `${labelOf(option)}:` },
  })),
});

/** The edit that gives an option a chosen value. At the end of the text, the next required option follows. */
export function setValue(
  { text, typed }: Typing,
  { option, start, from, to }: TypedOption,
  label: string,
  value: string,
) {
  const span = chosenSpan(label.trim() || "-", value);
  const before = start === from ? `${labelOf(option)}:` : "";
  if (text.slice(to).trim()) return { from, to, before, span };
  return { from, to: text.length, before, span, after: ` ${nameOfRequired(missingOptions(typed))}` };
}

const choiceItems = (typing: Typing, value: TypedOption, choices: readonly Choice[]): Suggestion[] =>
  choices.map((choice, i) => ({
    key: `${i} ${choice.value}`,
    name: labelOf(choice),
    edit: setValue(typing, value, labelOf(choice), choice.value),
  }));

/** The suggestions of the bot. Those for an earlier text stay until newer ones arrive, but Enter doesn't take them. */
function useAutocomplete(typing: Typing, value: TypedOption | undefined): Offer | undefined {
  const { where, parentId, typed } = typing;
  const [autocomplete] = useState(() => new Autocomplete());
  const request = typed.slash &&
    value?.option.autocomplete && {
      ...conversationFields(where),
      ...commandFields(typed.slash, parentId),
      options: partialValues(typed, value),
      focused: value.option.name,
    };
  const option = `${typed.slash?.key} ${value?.option.name}`;
  const question = JSON.stringify(request || "");
  useEffect(() => {
    if (request)
      return autocomplete.ask(option, question, (more) => command("command.complete", { ...request, ...more }));
    return undefined;
  }, [question]);
  if (!request || !value) return undefined;
  const label = words.command.suggestions;
  const latest = autocomplete.latest.value;
  const isCurrent = latest?.question === question;
  const items = choiceItems(typing, value, (latest?.option === option && latest.answer?.choices) || []);
  if (items.length > 0) return { label, items, isEager: isCurrent };
  if (!isCurrent) return { label, items, note: words.common.loading };
  if (latest.answer) return { label, items, note: words.command.noSuggestions };
  const bot = botName(typed.slash?.command.botId ?? "");
  return { label, items, note: latest.failure ? explain(latest.failure) : words.command.noSuggestionsFrom(bot) };
}

/** The mentions and emoji in an option that takes any text. */
function useMentions({ where, text, cursor }: Typing, value: TypedOption | undefined): Suggestion[] {
  const isFree = value?.option.type === "STRING" && !value.option.choices && !value.option.autocomplete;
  const prefix = isFree ? findPrefix(text.slice(value.from, cursor)) : undefined;
  useLoadedChoices(where, prefix);
  const from = (value?.from ?? 0) + (prefix?.from ?? 0);
  return choicesFor(where, prefix).map(({ insert, span, name, emoji, mention }) => ({
    key: insert + name + span?.userId,
    name,
    picture: emoji ? <AnyEmoji emoji={emoji} /> : mention?.user && <Avatar user={mention.user} size="tiny" />,
    edit: span ? { from, to: cursor, span, after: " " } : { from, to: cursor, after: `${insert} ` },
  }));
}

function fileItems(typing: Typing, value: TypedOption): Suggestion[] {
  const attached = uploadsOf(typing.parentId ?? typing.where.id).filter(({ name }) => hasWords(name, value.text));
  return [
    ...attached.map(({ id, name }) => ({
      key: id,
      name,
      picture: <Icon of={Paperclip} />,
      edit: setValue(typing, value, name, id),
    })),
    { key: "upload", name: words.command.uploadFile, picture: <Icon of={Upload} /> },
  ];
}

/** What fits to the text at the cursor: commands, the names of options, or the values of one. */
export function useOffer(typing: Typing): Offer | undefined {
  const { where, typed, place, cursor } = typing;
  const value = place.value && chosenValue(place.value) === undefined ? place.value : undefined;
  const entities = useEntities(where, value && takesEntity(value.option) ? value.option : undefined, value?.text ?? "");
  const fromBot = useAutocomplete(typing, value);
  const mentions = useMentions(typing, value);
  if (!typed.slash || cursor <= typed.nameEnd) return offerCommands(typing);
  const names = place.names && offerNames(place.names);
  if (!value || (names && value.start === value.from && place.names?.from === value.from)) return names;
  if (fromBot && fromBot.items.length === 0) return names ?? fromBot;
  const choices = choicesOf(value.option)?.filter((one) => hasWords(`${labelOf(one)} ${one.name}`, value.text)) ?? [];
  const items = fromBot?.items ?? [
    ...choiceItems(typing, value, choices),
    ...entities.map((one) => ({ ...entityItem(one), edit: setValue(typing, value, one.sign + one.name, one.id) })),
    ...(value.option.type === "ATTACHMENT" ? fileItems(typing, value) : []),
    ...mentions,
  ];
  if (items.length === 0) return names;
  // A value that is typed in full needs no second Enter, unless it could mean several things.
  const name = value.text.replace(/^[@#]/, "").toLowerCase();
  const exact = items.filter((item) => [item.name, item.detail].some((one) => one?.toLowerCase() === name));
  const isComplete = exact.length === 1 && !fromBot && mentions.length === 0;
  return { label: words.command.suggestions, items, isEager: !isComplete && (fromBot?.isEager ?? true) };
}
