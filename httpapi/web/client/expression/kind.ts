import { findCustomEmoji } from "../emoji/custom";
import { maxCommunityStickers, maxEmoji, maxStickerBytes, maxStickerName } from "../sdk/limits";
import type { CommunitySticker, CustomEmoji } from "../sdk/types";
import { customEmojiIn, keepEmoji, typedAs } from "../state/emoji";
import type { Loadable } from "../state/resource";
import { findStickers, keepSticker, stickersIn } from "../state/sticker";
import { text } from "../text";
import { command } from "../wire/connection";
import { rest } from "../wire/rest";
import { createWithFile } from "./community-file";
import { freeName, nameFromFile, withoutExtension, wordsOf } from "./emoji-name";
import type { PictureLimits } from "./emoji-picture";

/** A custom emoji or a sticker. */
export type Expression = CustomEmoji | CommunitySticker;

/** What differs between custom emoji and stickers when they're managed. */
export interface ExpressionKind {
  words: typeof text.emoji | typeof text.sticker;
  /** How many a community can have. */
  limit: number;
  picture: PictureLimits;
  listIn(communityId: string): Loadable<readonly CustomEmoji[]> | Loadable<readonly CommunitySticker[]>;
  find(communityId: string, query: string): Expression[];
  /** How the interface writes a name. */
  titleOf(named: { name: string }): string;
  /** Returns undefined if the name of a file has nothing to use. */
  nameFromFile(filename: string): string | undefined;
  create(
    communityId: string,
    picture: Blob,
    name: string | undefined,
    isTaken: (name: string) => boolean,
  ): Promise<void>;
  remove(expression: Expression): Promise<unknown>;
}

export const emojiKind: ExpressionKind = {
  words: text.emoji,
  limit: maxEmoji,
  picture: { maxBytes: 256 * 1024, stillSide: 128 }, // the limit of the resource type FileEmoji in package protocol
  listIn: customEmojiIn,
  find: findCustomEmoji,
  titleOf: typedAs,
  nameFromFile,
  async create(communityId, picture, wanted, isTaken) {
    const name = freeName(wanted ?? "emoji", isTaken);
    const create = (fileId: string) =>
      rest<CustomEmoji>("POST", `/api/custom-emoji/community/${communityId}`, { name, fileId });
    keepEmoji({ emoji: await createWithFile(picture, "CUSTOM_EMOJI", communityId, create) });
  },
  remove: ({ communityId, id }) => command("emoji.delete", { communityId, emojiId: id }),
};

export const stickerKind: ExpressionKind = {
  words: text.sticker,
  limit: maxCommunityStickers,
  picture: { maxBytes: maxStickerBytes, stillSide: 320 },
  listIn: stickersIn,
  find: findStickers,
  titleOf: ({ name }) => name,
  nameFromFile: (filename) => wordsOf(withoutExtension(filename), maxStickerName) || undefined,
  async create(communityId, picture, name = text.account.sticker) {
    const create = (fileId: string) =>
      rest<CommunitySticker>("POST", `/api/stickers/community/${communityId}`, { name, fileId });
    keepSticker({ sticker: await createWithFile(picture, "STICKER", communityId, create) });
  },
  remove: ({ communityId, id }) => command("sticker.delete", { communityId, stickerId: id }),
};
