import { openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Channel, MoveChannel } from "../sdk/types";
import { categoriesIn, channelGroupsIn } from "../state/category";
import { channelOf, channelsIn } from "../state/channel";
import { mayInCommunity } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import { isChannel, locate, type Movable, nextPlace, type Place } from "./place";

/** Gets a sentence that says where an item is after a move. */
type Announce = (sentence: string) => void;

/** Moves a channel or category. If a channel enters a category with other permissions, it first asks whether to sync. */
export async function move(item: Movable, place: Place, announce?: Announce) {
  const { id, communityId } = item;
  const done = () => {
    const { list, index } = locate(item, channelGroupsIn(communityId));
    announce?.(
      list.category
        ? text.channel.movedInCategory({
            name: item.name,
            position: index + 1,
            total: list.items.length,
            category: list.category.name,
          })
        : text.channel.moved({ name: item.name, position: index + 1, total: list.items.length }),
    );
  };
  if (!isChannel(item)) {
    categoriesIn(communityId).set(await command("category.move", { communityId, id, beforeId: place.beforeId }));
    return done();
  }
  const moveChannel = async (sync?: Pick<MoveChannel, "syncPermissions" | "includesView">) => {
    channelsIn(communityId).set(await command("channel.move", { id, ...place, ...sync }));
    done();
  };
  const category = categoryToSyncWith(channelOf(id) ?? item, place);
  const sync = (includesView: boolean) => moveChannel({ syncPermissions: true, includesView });
  if (category)
    openDialogOnDemand(async () => (await import("./sync-offer")).SyncOffer, {
      channel: item,
      category,
      sync,
      keep: moveChannel,
    });
  else await moveChannel();
}

function categoryToSyncWith(channel: Channel, { categoryId }: Place) {
  const category = categoriesIn(channel.communityId).value?.find(({ id }) => id === categoryId);
  if (!category || category.id === channel.categoryId) return undefined;
  if (!mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", channel.communityId)) return undefined;
  return category.preset !== channel.preset || category.preset === "CUSTOM" ? category : undefined;
}

/** Steps run one after the other, because each starts where the one before has ended. */
let lastStep = Promise.resolve();

/** Moves a channel or category one step up (-1) or down (1), and shows a failure. */
export function step(item: Movable, direction: 1 | -1, announce: Announce) {
  lastStep = lastStep
    .then(() => {
      const place = nextPlace(item, direction, channelGroupsIn(item.communityId));
      return place && move(item, place, announce);
    })
    .catch(toastFailure);
}
