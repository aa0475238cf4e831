import { AtSign, Megaphone } from "lucide";
import { useLayoutEffect, useRef } from "preact/hooks";
import { findCustomEmoji } from "../emoji/custom";
import { findEmoji } from "../emoji/data";
import { AnyEmoji } from "../emoji/image";
import { isWord } from "../grammar/tree";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { channelIcon } from "../parts/channel-icon";
import { direction } from "../parts/direction";
import { Icon } from "../parts/icon";
import { useLoadEffect } from "../parts/use-load";
import type { SpanInput } from "../sdk/types";
import { channelOf } from "../state/channel";
import { distinctionOf } from "../state/channel-name";
import type { Conversation } from "../state/conversation";
import { isCustomReaction, reactionOf, typedAs } from "../state/emoji";
import { findPeople, type Mentionable, mentionables } from "../state/suggestion";
import { text } from "../text";
import * as css from "./completion.module.css";

/** The beginning of a name that stands before the cursor: "@ma", "#gen" or ":smi". */
export interface TypedPrefix {
  /** "@", "#" or ":". */
  sign: string;
  /** The text after the sign. */
  word: string;
  /** The index of the sign in the text. */
  from: number;
}

/** A name that the user may want to type. */
export interface Choice {
  /** The text that replaces the typed beginning. */
  insert: string;
  span?: SpanInput;
  mention?: Mentionable;
  emoji?: string;
  name: string;
}

/** Finds the beginning of a name at the end of a text. */
export function findPrefix(before: string): TypedPrefix | undefined {
  const found =
    /(?<![@#:/])([@#＠＃])(?!\p{M})([\p{L}\p{N}\p{M}_.-]*(?: [\p{L}\p{N}\p{M}_.-]+)?)$/u.exec(before) ??
    /(?<!\S)(#)([^\s\p{M}\p{ASCII}]\S*)$/u.exec(before) ?? // a channel such as 🤣┃memes
    // After text, a colon is punctuation, as in 注意：猫. Enter must send that, not choose an emoji.
    /(?<![\p{L}\p{N}:/])(:|(?<!\S)：)([\p{L}\p{N}\p{M}_+-]{2,}|[\u3041-\u9fff\uac00-\ud7a3])$/u.exec(before);
  if (!found || isWord(before[found.index - 1])) return undefined;
  return { sign: found[1]?.normalize("NFKC") ?? "", word: found[2] ?? "", from: found.index };
}

/** The names that fit to the typed beginning, as far as they are loaded. */
export function choicesFor(where: Conversation, prefix: TypedPrefix | undefined): Choice[] {
  if (!prefix) return [];
  if (prefix.sign === ":") return emojiChoices(where, prefix.word);
  return mentionables(where, prefix.sign, prefix.word).map((mention) => {
    const { label, span } = mention;
    return { insert: label, span, mention, name: label.slice(1) };
  });
}

const maxEmoji = 8;

/** Custom emoji come first, but leave some room for the others. */
function emojiChoices(where: Conversation, word: string): Choice[] {
  const standard = findEmoji(word.replaceAll("_", " "), maxEmoji).map(({ char, name }) => ({
    insert: char,
    emoji: char,
    name,
  }));
  const custom = findCustomEmoji(channelOf(where.id)?.communityId, word)
    .slice(0, maxEmoji - Math.min(3, standard.length))
    .map((one) => ({ insert: typedAs(one), emoji: reactionOf(one.id), name: typedAs(one) }));
  return [...custom, ...standard].slice(0, maxEmoji);
}

/** Loads the names that may fit to the typed beginning. */
export function useLoadedChoices(where: Conversation, prefix: TypedPrefix | undefined) {
  const { sign, word } = prefix ?? {};
  useLoadEffect("members", sign === "@" ? `${where.id} ${word}` : "", async () => {
    if (sign === "@") await findPeople(where, word ?? "");
  });
}

interface Props {
  id: string;
  choices: Choice[];
  /** The index of the choice that Enter takes. */
  active: number;
  /** The text box above which the list stands. */
  anchor: Element;
  onChoose: (choice: Choice) => void;
}

/** The list of choices above the text box. The focus stays in the text box. */
export function Completion({ id, choices, active, anchor, onChoose }: Props) {
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = list.current;
    if (!element) return;
    element.showPopover();
    const { left, right, top, bottom } = anchor.getBoundingClientRect();
    const width = (anchor.closest("[data-composer]") ?? anchor).clientWidth;
    const opensAbove = top > Math.min(element.offsetHeight + 16, innerHeight - bottom);
    element.style.insetInlineStart = `${direction() > 0 ? left : innerWidth - right}px`;
    element.style.width = `${Math.min(width, 440)}px`;
    element.style.top = opensAbove ? "auto" : `${bottom + 4}px`;
    element.style.bottom = opensAbove ? `${innerHeight - top + 4}px` : "auto";
  }, [anchor, choices.length]);
  return (
    <div ref={list} id={id} popover="manual" role="listbox" aria-label={text.message.suggestions} class={css.list}>
      {choices.map((choice, i) => (
        // biome-ignore lint/a11y/useKeyWithClickEvents: the keys are handled in the text box
        <div
          key={`${i} ${choice.insert}`}
          id={`${id}-${i}`}
          role="option"
          tabIndex={-1}
          aria-selected={i === active}
          class={css.choice}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(choice)}
        >
          <ChoiceIcon choice={choice} />
          <b dir="auto">{choice.name}</b>
          <ChoiceDetail choice={choice} />
        </div>
      ))}
    </div>
  );
}

/** The emoji, picture or icon before a choice. */
function ChoiceIcon({ choice: { emoji: char, mention } }: { choice: Choice }) {
  if (char)
    return (
      <span class={css.emoji} aria-hidden={isCustomReaction(char)}>
        <AnyEmoji emoji={char} />
      </span>
    );
  if (mention?.user) return <Avatar user={mention.user} size="tiny" />;
  if (mention?.channel) return <Icon of={channelIcon(mention.channel)} />;
  return <Icon of={mention?.span.type === "SPECIAL_MENTION" ? Megaphone : AtSign} />;
}

/** A second name, or the people whom the choice mentions. */
function ChoiceDetail({ choice: { mention } }: { choice: Choice }) {
  const { user, count, span, channel } = mention ?? {};
  if (channel) return <small>{distinctionOf(channel)}</small>;
  if (user?.bot) return <BotTag of={user} />;
  if (user) return mention?.label !== `@${user.username}` ? <small>{user.username}</small> : null;
  if (count !== undefined) return <small>{text.message.people(count)}</small>;
  if (span?.specialKind === "here") return <small>{text.message.here}</small>;
  if (span?.specialKind === "channel") return <small>{text.message.channel}</small>;
  return null;
}
