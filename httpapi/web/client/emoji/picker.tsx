import {
  Apple,
  Bird,
  Clock,
  Flag,
  Hand,
  Heart,
  type IconNode,
  Lightbulb,
  Plane,
  Search,
  Smile,
  Star,
  Trophy,
} from "lucide";
import { render } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { OverlayBoundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { alignedLeft, direction } from "../parts/direction";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { memo } from "../parts/memo";
import type { CommunitySticker } from "../sdk/types";
import { communityOf } from "../state/community";
import { customEmojiIn, isCustomReaction, reactionOf, typedAs } from "../state/emoji";
import { onKeys } from "../state/key";
import { openCommunity } from "../state/nickname";
import { findStickers, stickersIn } from "../state/sticker";
import { text } from "../text";
import { pendingWork } from "../wire/pending-work";
import { findCustomEmoji } from "./custom";
import { type Emoji, emoji, findEmoji } from "./data";
import { AnyEmoji } from "./image";
import * as css from "./picker.module.css";
import { addRecent, habits, storeTone } from "./recent";
import { StickerImage } from "./sticker";

/** The icons of the Unicode groups by their numbers. Group 2 has only parts of emoji. */
const unicodeGroups: Record<number, [icon: IconNode, title: string]> = {
  0: [Smile, text.emoji.groups.smileys],
  1: [Hand, text.emoji.groups.people],
  3: [Bird, text.emoji.groups.nature],
  4: [Apple, text.emoji.groups.food],
  5: [Plane, text.emoji.groups.travel],
  6: [Trophy, text.emoji.groups.activities],
  7: [Lightbulb, text.emoji.groups.objects],
  8: [Heart, text.emoji.groups.symbols],
  9: [Flag, text.emoji.groups.flags],
};
const emojiColumns = 8;
const stickerColumns = 3;

interface Offer {
  /** Offers the custom emoji of the open community too, which are returned as reactions name them. */
  withCustom?: boolean;
  /** With `withCustom`, adds a tab with the community's stickers. Choosing one closes the picker. */
  onSticker?: (sticker: CommunitySticker) => void;
}

/** Lets the user choose an emoji beside an element. Returns undefined if they close the picker. */
export async function pickEmoji(anchor: Element, { withCustom, onSticker }: Offer = {}): Promise<string | undefined> {
  // A menu entry or a message's toolbar is gone when the picker closes, so they must first pass the focus on.
  document.querySelector<HTMLElement>("[role=menu]:popover-open")?.hidePopover();
  await new Promise<void>((afterClick) => pendingWork.after(0, afterClick));
  const previousFocus = document.activeElement as HTMLElement | null;
  // If a modal dialog is open, the picker must be inside it, because the user can't reach anything outside.
  const host = (anchor.closest("dialog") ?? document.body).appendChild(document.createElement("div"));
  return new Promise((resolve) => {
    const close = (char?: string) => {
      render(null, host);
      host.remove();
      if (previousFocus?.isConnected) previousFocus.focus();
      if (char) addRecent(char);
      resolve(char);
    };
    render(
      <OverlayBoundary onClose={close}>
        <Picker
          anchor={anchor}
          communityId={withCustom ? openCommunity.peek() : undefined}
          onSticker={onSticker}
          onDone={close}
        />
      </OverlayBoundary>,
      host,
    );
  });
}

interface Section {
  key: string;
  title: string;
  icon?: IconNode;
  /** For a sticker, `char` is its ID. */
  list: (Pick<Emoji, "char" | "name" | "tones"> & { sticker?: CommunitySticker })[];
}

/** The emoji that Enter chooses, with its element. */
interface Option {
  element: HTMLElement;
  char: string;
  name: string;
}

interface Props extends Pick<Offer, "onSticker"> {
  anchor: Element;
  /** The community whose custom emoji are offered. */
  communityId?: string;
  onDone: (char?: string) => void;
}

function Picker({ anchor, communityId, onSticker, onDone }: Props) {
  const panel = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState("");
  const [tone, setTone] = useState(habits().tone);
  const [active, setActive] = useState<Option>();
  const [showsStickers, setShowsStickers] = useState(false);
  const stickers = communityId && showsStickers ? stickersIn(communityId) : undefined;
  const custom = stickers ?? (communityId ? customEmojiIn(communityId) : undefined);
  const sections = useMemo(
    () => (communityId && stickers ? stickerSections(query, communityId) : sectionsFor(query, communityId)),
    [query, emoji.value, custom, custom?.value],
  );
  const source = stickers ?? emoji;
  const columns = stickers ? stickerColumns : emojiColumns;
  const searchLabel = stickers ? text.sticker.search : text.emoji.findEmoji;
  const noStickers = stickers?.value?.length ? text.sticker.noneFound : text.sticker.noneToSend;

  useLayoutEffect(() => {
    const element = panel.current;
    if (!element) return;
    element.showPopover();
    place(element, anchor.getBoundingClientRect());
  }, [anchor]);
  useLayoutEffect(() => {
    // Not in the search field on touch screens, where the keyboard would cover the emoji.
    (matchMedia("(pointer: fine)").matches ? panel.current?.querySelector("input") : list.current)?.focus();
    list.current?.scrollTo(0, 0);
  }, [anchor, showsStickers]);

  const options = () => [...(list.current?.querySelectorAll<HTMLElement>("[role=option]") ?? [])];
  const setActiveElement = (next: HTMLElement | undefined, { scroll = true } = {}) => {
    active?.element.setAttribute("aria-selected", "false");
    next?.setAttribute("aria-selected", "true");
    if (scroll) next?.scrollIntoView({ block: "nearest" });
    setActive(next && { element: next, char: next.dataset.emoji ?? "", name: next.title });
  };
  useEffect(() => setActiveElement(options()[0], { scroll: false }), [sections, tone]);

  const move = (step: number) => () => {
    const all = options();
    const next = Math.min(all.length - 1, Math.max(0, (active ? all.indexOf(active.element) : -1) + step));
    setActiveElement(all[next]);
  };
  const switchTo = (toStickers: boolean) => {
    if (toStickers !== showsStickers) setActiveElement(undefined);
    setShowsStickers(toStickers);
  };
  const choose = (char: string) => {
    const sticker = stickers?.value?.find(({ id }) => id === char);
    if (sticker) onSticker?.(sticker);
    onDone(stickers ? undefined : char);
  };
  const handleKey = onKeys({
    ArrowRight: move(direction()),
    ArrowLeft: move(-direction()),
    ArrowDown: move(columns),
    ArrowUp: move(-columns),
    Enter: () => active && choose(active.char),
  });
  const handleMouseOver = (event: Event) => {
    const option = (event.target as Element).closest<HTMLElement>("[role=option]");
    if (option && option !== active?.element) setActiveElement(option, { scroll: false });
  };
  const handleClick = (event: Event) => {
    const char = (event.target as Element).closest<HTMLElement>("[role=option]")?.dataset.emoji;
    if (char) choose(char);
  };
  return (
    <div
      ref={panel}
      popover="auto"
      role="dialog"
      aria-label={text.message.emoji}
      class={stickers ? `${css.picker} ${css.stickers}` : css.picker}
      onToggle={(event) => event.newState === "closed" && onDone()}
    >
      {communityId && onSticker && (
        <div class={css.kinds}>
          <button type="button" aria-pressed={!showsStickers} onClick={() => switchTo(false)}>
            {text.message.emoji}
          </button>
          <button type="button" aria-pressed={showsStickers} onClick={() => switchTo(true)}>
            {text.sticker.stickers}
          </button>
        </div>
      )}
      <label class={css.search}>
        <Icon of={Search} />
        <input
          dir="auto"
          value={query}
          placeholder={searchLabel}
          aria-label={searchLabel}
          aria-controls="emoji-list"
          aria-activedescendant={active?.element.id}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
          onKeyDown={handleKey}
        />
      </label>
      {!query && !stickers && (
        <nav class={css.tabs}>
          {sections.map(({ key, title, icon = Clock }) => (
            <IconButton
              key={key}
              icon={icon}
              label={title}
              onClick={() => list.current?.querySelector(`[data-group="${key}"]`)?.scrollIntoView({ block: "start" })}
            />
          ))}
        </nav>
      )}
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: the keys are handled in the field */}
      {/* biome-ignore lint/a11y/useKeyWithMouseEvents: as above */}
      <div
        ref={list}
        id="emoji-list"
        role="listbox"
        aria-label={stickers ? text.sticker.stickers : text.message.emoji}
        tabIndex={-1}
        class={css.list}
        onClick={handleClick}
        onMouseOver={handleMouseOver}
      >
        {custom && !stickers && <LoadError of={custom} />}
        {sections.map((section) => (
          <Group key={section.key} section={section} tone={tone} />
        ))}
        {!source.value && (source.failure ? <LoadError of={source} /> : <p class={css.none}>{text.common.loading}</p>)}
        {source.value && sections.length === 0 && <p class={css.none}>{stickers ? noStickers : text.emoji.noEmoji}</p>}
      </div>
      <footer class={css.foot}>
        <span>{active && !stickers && <AnyEmoji emoji={active.char} />}</span>
        <b>{active?.name}</b>
        <select
          hidden={showsStickers}
          aria-label={text.emoji.skinTone}
          title={text.emoji.skinTone}
          value={tone}
          onChange={(event) => {
            const next = Number(event.currentTarget.value);
            storeTone(next);
            setTone(next);
          }}
        >
          {["✋", "✋🏻", "✋🏼", "✋🏽", "✋🏾", "✋🏿"].map((hand, i) => (
            <option key={hand} value={i}>
              {hand}
            </option>
          ))}
        </select>
      </footer>
    </div>
  );
}

const maxFound = 160;

function sectionsFor(query: string, communityId?: string): Section[] {
  const all = emoji.value ?? [];
  const custom = findCustomEmoji(communityId, query).map((one) => ({
    char: reactionOf(one.id),
    name: typedAs(one),
    tones: [],
  }));
  if (query.trim()) {
    const list = [...custom.slice(0, maxFound), ...findEmoji(query, maxFound)];
    return list.length > 0 ? [{ key: "found", title: text.emoji.foundEmoji, list }] : [];
  }
  const named = new Map([...all, ...custom].flatMap((one) => [one.char, ...one.tones].map((char) => [char, one.name])));
  const recent = habits()
    .recent.filter((char) => !isCustomReaction(char) || named.has(char))
    .map((char) => ({ char, name: named.get(char) ?? "", tones: [] }));
  const groups = all.length === 0 ? [] : Object.entries(unicodeGroups);
  return [
    { key: "recent", title: text.emoji.recentEmoji, list: recent },
    { key: "custom", icon: Star, title: communityOf(communityId ?? "")?.name ?? "", list: custom },
    ...groups.map(([key, [icon, title]]) => ({
      key,
      icon,
      title,
      list: all.filter(({ group }) => group === Number(key)),
    })),
  ].filter(({ list }) => list.length > 0);
}

function stickerSections(query: string, communityId: string): Section[] {
  const list = findStickers(communityId, query).map((sticker) => ({
    char: sticker.id,
    name: sticker.name,
    tones: [],
    sticker,
  }));
  return list.length > 0 ? [{ key: "stickers", title: communityOf(communityId)?.name ?? "", list }] : [];
}

/** A group of emoji. It is rendered only once, because there are thousands. `mark` sets the active emoji in the DOM. */
const Group = memo(({ section: { key, title, list }, tone }: { section: Section; tone: number }) => (
  <div data-group={key} class={css.group} role="group" aria-label={title}>
    <p aria-hidden="true">{title}</p>
    <div class={css.grid} role="presentation">
      {list.map(({ char, name, tones, sticker }, i) => {
        const shown = (tone > 0 && tones[tone - 1]) || char;
        return (
          <button
            key={char}
            id={`emoji-${key}-${i}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={false}
            aria-label={name}
            title={name}
            data-emoji={shown}
          >
            {sticker ? <StickerImage {...sticker} /> : isCustomReaction(char) ? <AnyEmoji emoji={char} /> : shown}
          </button>
        );
      })}
    </div>
  </div>
));

/** Places the picker above the anchor if there is room, else below. On phones the styles place it at the bottom. */
function place(panel: HTMLElement, anchor: DOMRect) {
  if (innerWidth <= 720) return;
  const { width, height } = panel.getBoundingClientRect();
  const above = anchor.top - height - 8;
  const top = above >= 8 ? above : anchor.bottom + 8;
  panel.style.left = `${alignedLeft(anchor, width)}px`;
  panel.style.top = `${Math.max(8, Math.min(top, innerHeight - height - 8))}px`;
}
