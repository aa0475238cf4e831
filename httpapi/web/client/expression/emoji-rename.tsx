import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxEmojiName } from "../sdk/limits";
import type { CustomEmoji } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { typedAs } from "../state/emoji";
import { text } from "../text";

/** The dialog that renames a custom emoji. */
export function RenameEmoji({ emoji, onClose }: { emoji: CustomEmoji; onClose: () => void }) {
  const edit = useEdit(emoji);
  const submit = async ({ name = "" }: Values) => {
    await edit("emoji.rename", { communityId: emoji.communityId, emojiId: emoji.id }, { name: name.toLowerCase() });
    onClose();
  };
  return (
    <Dialog title={text.emoji.rename(typedAs(emoji))} onClose={onClose}>
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={text.emoji.name}
              hint={text.emoji.nameHint}
              defaultValue={emoji.name}
              error={errors.name}
              required
              pattern="(?!\w$)[\p{L}\p{Nd}_][\p{L}\p{M}\p{Nd}_]*"
              title={text.emoji.nameHint}
              maxLength={maxEmojiName}
              autocomplete="off"
              autocapitalize="off"
              spellcheck={false}
            />
            <DialogActions>
              <Button kind="quiet" onClick={onClose}>
                {text.common.cancel}
              </Button>
              <Button kind="primary" type="submit" disabled={busy}>
                {text.emoji.renameButton}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
