import { fileUrl } from "../parts/avatar";
import { freezeForLessMotion } from "../parts/freeze";
import { retryOnce } from "../parts/retry-image";
import type { Sticker } from "../sdk/types";
import { channelOf } from "../state/channel";
import { openCommunity } from "../state/nickname";
import { stickersIn } from "../state/sticker";
import { text } from "../text";
import { retryDelay } from "./image";
import * as css from "./image.module.css";

/** The side of a sticker in a message, in CSS pixels. */
const stickerSize = 160;

const labelOf = (name?: string) => (name ? text.account.namedSticker(name) : text.account.sticker);

/** The picture of a sticker, in a square as wide as its parent. The server doesn't scale animations, so they still move. */
export const StickerImage = ({
  fileId,
  name,
  description,
}: {
  fileId: string;
  name?: string;
  description?: string;
}) => (
  <img
    key={fileId}
    class={css.stickerImage}
    src={fileUrl(fileId, stickerSize)}
    alt={labelOf(name) + (description ? `. ${description}` : "")}
    title={name}
    loading="lazy"
    draggable={false}
    onLoad={({ currentTarget }) => freezeForLessMotion(currentTarget, 2 * stickerSize)}
    onError={({ currentTarget }) => retryOnce(currentTarget, retryDelay)}
  />
);

/**
 * A sticker in a message that was first sent in a channel. It shows only its name if it's deleted, or from a community
 * that the user isn't in.
 */
export function SentSticker({ sticker, channelId }: { sticker: Sticker; channelId?: string | null }) {
  const { id, name, fileId } = sticker;
  const communityId = channelOf(channelId ?? "")?.communityId ?? openCommunity.value;
  const list = id && communityId ? stickersIn(communityId) : undefined;
  const image = fileId ? { fileId, name } : list?.value?.find((other) => other.id === id);
  const isLoading = list && !list.value && !list.failure;
  return image || isLoading ? (
    <div class={css.sticker}>{image && <StickerImage {...image} />}</div>
  ) : (
    <p class={css.stickerName}>{labelOf(name)}</p>
  );
}
