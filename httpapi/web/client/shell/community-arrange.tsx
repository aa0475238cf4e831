import { ArrowDown, ArrowUp, Folder } from "lucide";
import { refocus } from "../parts/kept-focus";
import { MenuItem } from "../parts/menu";
import { openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Listed } from "../state/community-order";
import { arrange, communityOrder, movedBy } from "../state/community-order";
import { onKeys } from "../state/key";
import { text } from "../text";

/** Returns the function that moves a community or its folder by one step, unless it is at the end. */
function mover({ communityId, folder }: Listed, isFolder: boolean, step: 1 | -1) {
  const next = movedBy(communityOrder.peek(), communityId, step, isFolder || !folder);
  if (!next) return undefined;
  return async () => {
    await arrange(next).catch(toastFailure);
    refocus(isFolder ? `[data-folder="${CSS.escape(folder)}"] > button` : `[data-community="${communityId}"]`);
  };
}

export const arrangeKeys = (of: Listed, isFolder: boolean) =>
  onKeys({ "Shift+ArrowUp": () => mover(of, isFolder, -1)?.(), "Shift+ArrowDown": () => mover(of, isFolder, 1)?.() });

/** The menu entries that arrange a community, or the folder that it is in. */
export function ArrangeItems({ of, isFolder }: { of: Listed; isFolder: boolean }) {
  const [up, down] = [mover(of, isFolder, -1), mover(of, isFolder, 1)];
  const chooseFolder = () =>
    openDialogOnDemand(async () => (await import("./folder-dialog")).FolderDialog, { of, isFolder });
  return (
    <>
      {up && (
        <MenuItem icon={ArrowUp} onClick={up}>
          {text.channel.moveUp}
        </MenuItem>
      )}
      {down && (
        <MenuItem icon={ArrowDown} onClick={down}>
          {text.channel.moveDown}
        </MenuItem>
      )}
      <MenuItem icon={Folder} onClick={chooseFolder}>
        {isFolder ? text.community.editFolder : text.community.moveToFolder}
      </MenuItem>
    </>
  );
}
