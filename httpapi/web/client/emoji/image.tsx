import { freezeForLessMotion } from "../parts/freeze";
import { retryOnce } from "../parts/retry-image";
import type { CustomEmoji } from "../sdk/types";
import { customEmoji, isCustomReaction, typedAs } from "../state/emoji";
import { text } from "../text";
import * as css from "./image.module.css";

/** The picture of a custom emoji, as large as the emoji of the text around it. */
export const EmojiImage = ({ emoji }: { emoji: CustomEmoji }) => (
  <img
    key={emoji.fileId}
    class={css.image}
    src={`/api/file/${emoji.fileId}`}
    alt={typedAs(emoji)}
    title={typedAs(emoji)}
    loading="lazy"
    draggable={false}
    onLoad={({ currentTarget }) => freezeForLessMotion(currentTarget, 96)}
    onError={({ currentTarget }) => retryOnce(currentTarget, retryDelay)}
  />
);

/** Scrolling fast through hundreds of emoji can exceed the server's rate limit, which lasts for up to ten seconds. */
export const retryDelay = 10_000;

/**
 * An emoji as reactions name it: a character or a custom emoji. `fallback` is shown for a custom emoji that is deleted or
 * belongs to another community.
 */
export function AnyEmoji({ emoji, fallback }: { emoji: string; fallback?: string | null }) {
  const custom = customEmoji(emoji);
  if (custom) return <EmojiImage emoji={custom} />;
  if (!isCustomReaction(emoji)) return <>{emoji}</>;
  if (custom === undefined) return <span class={css.image} />;
  if (fallback) return <span class={css.name}>{fallback}</span>;
  return <span class={`${css.image} ${css.deleted}`} title={text.message.deletedEmoji} />;
}

/** The text for what AnyEmoji shows. */
export function emojiLabel(emoji: string): string {
  if (!isCustomReaction(emoji)) return emoji;
  const custom = customEmoji(emoji);
  return custom ? typedAs(custom) : custom === null ? text.message.deletedEmoji : text.message.emoji;
}
