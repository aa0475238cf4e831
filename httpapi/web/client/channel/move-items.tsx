import { ArrowDown, ArrowUp } from "lucide";
import { MenuItem } from "../parts/menu";
import { toast } from "../parts/toast";
import { channelGroupsIn } from "../state/category";
import { text } from "../text";
import { step } from "./move";
import { type Movable, nextPlace } from "./place";

/** The menu entries that move a channel or category up and down. */
export function MoveItems({ item }: { item: Movable }) {
  const groups = channelGroupsIn(item.communityId);
  return (
    <>
      {nextPlace(item, -1, groups) && (
        <MenuItem icon={ArrowUp} onClick={() => step(item, -1, toast)}>
          {text.channel.moveUp}
        </MenuItem>
      )}
      {nextPlace(item, 1, groups) && (
        <MenuItem icon={ArrowDown} onClick={() => step(item, 1, toast)}>
          {text.channel.moveDown}
        </MenuItem>
      )}
    </>
  );
}
