import { fileUrl } from "../parts/avatar";
import { freezeForLessMotion } from "../parts/freeze";
import { loadInTurn } from "../parts/load-in-turn";
import { retryOnce } from "../parts/retry-image";
import type { Message } from "../sdk/types";
import { channelOf } from "../state/channel";
import { stickerLabel } from "../state/extra";
import { openCommunity } from "../state/nickname";
import { stickersIn } from "../state/sticker";
import { retryDelay } from "./image";
import * as css from "./image.module.css";

/** The side of a sticker in a message, in CSS pixels. */
const stickerSize = 160;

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
    ref={loadInTurn}
    data-src={fileUrl(fileId, stickerSize)}
    alt={stickerLabel(name) + (description ? `. ${description}` : "")}
    title={name}
    draggable={false}
    onLoad={({ currentTarget }) => freezeForLessMotion(currentTarget, 2 * stickerSize)}
    onError={({ currentTarget }) => retryOnce(currentTarget, retryDelay)}
  />
);

interface Props {
  message: Partial<Pick<Message, "extra" | "attachments" | "channelId">>;
  /** Whose stickers they are if the channel isn't known; by default, the open community's. */
  communityId?: string | null;
}

/** The stickers of a message. Only the name is shown of one that is deleted, or from a community that the user isn't in. */
export function SentStickers({ message, communityId }: Props) {
  const origin =
    channelOf((message.extra?.forwarded ?? message).channelId ?? "")?.communityId ?? communityId ?? openCommunity.value;
  return (
    <>
      {message.extra?.stickers?.map(({ id, name, fileId }, i) => {
        const isAttached = message.attachments?.some((file) => file.id === fileId && file.fileType === "IMAGE");
        const list = id && origin ? stickersIn(origin) : undefined;
        const image = fileId && isAttached ? { fileId, name } : list?.value?.find((other) => other.id === id);
        const isLoading = list && !list.value && !list.failure;
        return image || isLoading ? (
          <span key={i} class={css.sticker} title={image?.name}>
            {image && <StickerImage {...image} />}
          </span>
        ) : (
          <span key={i} class={css.stickerName}>
            {stickerLabel(name)}
          </span>
        );
      })}
    </>
  );
}
