import type { CommunitySticker, StickerChanged } from "../sdk/types";
import { on, read } from "../wire/connection";
import { resource } from "./loader";
import { fold } from "./match";

const lists = resource<readonly CommunitySticker[]>({
  subject: "stickers",
  storeAs: "stickers",
  load: (communityId) => read("sticker.list", { communityId }),
});

/** The stickers of a community, the oldest first. */
export const stickersIn = (communityId: string) => lists.at(communityId);

/** The stickers of a community whose name or keywords contain a text. */
export const findStickers = (communityId: string, query: string) =>
  stickersIn(communityId).value?.filter(({ name, keywords }) =>
    fold(`${name} ${keywords}`).includes(fold(query).trim()),
  ) ?? [];

export const keepSticker = ({ sticker }: Pick<StickerChanged, "sticker">) =>
  lists
    .find(sticker.communityId)
    ?.change((all) =>
      [...all.filter(({ id }) => id !== sticker.id), sticker].sort((a, b) => (a.createdAt < b.createdAt ? -1 : 1)),
    );
on("stickerChanged", keepSticker);
on("stickerDeleted", ({ communityId, stickerId }) =>
  lists.find(communityId)?.change((all) => all.filter(({ id }) => id !== stickerId)),
);
