import { Folder } from "lucide";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { refocus } from "../parts/kept-focus";
import { toastFailure } from "../parts/toast";
import { maxFolderName } from "../sdk/limits";
import type { Listed } from "../state/community-order";
import { arrange, communityOrder, movedTo } from "../state/community-order";
import { text } from "../text";

/** Puts a community into a folder. For all communities of a folder, that renames it. */
export function FolderDialog({ of, isFolder, onClose }: { of: Listed; isFolder: boolean; onClose: () => void }) {
  const all = communityOrder.value;
  const ids = isFolder
    ? all.filter(({ folder }) => folder === of.folder).map(({ communityId }) => communityId)
    : [of.communityId];
  const others = new Set(all.map(({ folder }) => folder).filter((folder) => folder && folder !== of.folder));
  const moveTo = async (name: string) => {
    const afterFolder = others.has(name) && all.findLastIndex(({ folder }) => folder === name) + 1;
    await arrange(
      movedTo(all, ids, afterFolder || all.findIndex(({ communityId }) => communityId === of.communityId), name),
    );
    onClose();
    refocus(`[data-folder="${CSS.escape(name)}"] > button, [data-community="${of.communityId}"]`);
  };
  return (
    <Dialog title={isFolder ? text.community.editFolder : text.community.moveToFolder} onClose={onClose}>
      {!isFolder &&
        [...others].map((name) => (
          <Button key={name} icon={Folder} onClick={() => moveTo(name).catch(toastFailure)}>
            {name}
          </Button>
        ))}
      <Form submit={({ name = "" }) => moveTo(name.trim())}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={isFolder ? text.community.folderName : text.community.newFolder}
              defaultValue={isFolder ? of.folder : ""}
              error={errors.name}
              required
              maxLength={maxFolderName}
              autocomplete="off"
            />
            <DialogActions>
              {of.folder && (
                <Button kind="quiet" onClick={() => moveTo("").catch(toastFailure)}>
                  {isFolder ? text.community.removeFolder : text.community.leaveFolder}
                </Button>
              )}
              <Button kind="primary" type="submit" disabled={busy}>
                {text.common.save}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
