import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxStickerDescription, maxStickerKeywords, maxStickerName } from "../sdk/limits";
import type { CommunitySticker } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { text } from "../text";

/** The dialog that changes the texts of a sticker. */
export function EditSticker({ sticker, onClose }: { sticker: CommunitySticker; onClose: () => void }) {
  const edit = useEdit(sticker);
  const submit = async ({ name, keywords, description }: Values) => {
    const { communityId, id: stickerId } = sticker;
    await edit("sticker.update", { communityId, stickerId }, { name, keywords, description });
    onClose();
  };
  return (
    <Dialog title={text.sticker.edit(sticker.name)} onClose={onClose}>
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={text.sticker.name}
              defaultValue={sticker.name}
              error={errors.name}
              required
              maxLength={maxStickerName}
              autocomplete="off"
            />
            <TextField
              name="keywords"
              label={text.sticker.keywords}
              hint={text.sticker.keywordsHint}
              defaultValue={sticker.keywords}
              error={errors.keywords}
              maxLength={maxStickerKeywords}
              autocomplete="off"
            />
            <TextField
              name="description"
              label={text.sticker.description}
              hint={text.sticker.descriptionHint}
              defaultValue={sticker.description}
              error={errors.description}
              maxLength={maxStickerDescription}
              autocomplete="off"
            />
            <DialogActions>
              <Button kind="quiet" onClick={onClose}>
                {text.common.cancel}
              </Button>
              <Button kind="primary" type="submit" disabled={busy}>
                {text.sticker.save}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
