import { useState } from "preact/hooks";
import * as css from "../community/overview.module.css";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { type Picture, PictureField, uploadPicture, usePreview } from "../parts/picture";
import { maxGroupName } from "../sdk/limits";
import { useEdit } from "../settings/edit";
import { groupOf } from "../state/group";
import { text } from "../text";

/** The dialog that changes the name and the picture of a direct message group. */
export function GroupEdit({ groupId, onClose }: { groupId: string; onClose: () => void }) {
  const currentGroup = groupOf(groupId);
  const [picture, setPicture] = useState<Picture>(currentGroup?.avatar ?? null);
  const shown = usePreview(picture);
  const edit = useEdit(currentGroup ?? {});
  const save = async ({ name = "" }: Values) => {
    const avatar = await uploadPicture(picture, groupId, "GROUP_AVATAR");
    await edit("dm.update", { id: groupId }, { name: name.trim() || null, avatar });
    onClose();
  };
  return (
    <Dialog title={text.people.editGroup} onClose={onClose}>
      <Form submit={save}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={text.people.groupName}
              hint={text.people.groupNameHint}
              error={errors.name}
              defaultValue={currentGroup?.name ?? ""}
              maxLength={maxGroupName}
              autocomplete="off"
            />
            {shown && <img class={css.avatar} src={shown} alt="" />}
            <PictureField
              label={text.community.avatar}
              button={text.form.chooseIcon}
              hint={text.community.avatarHint}
              picture={picture}
              onChange={setPicture}
            />
            <DialogActions>
              <Button onClick={onClose}>{text.common.cancel}</Button>
              <Button type="submit" kind="primary" disabled={busy}>
                {text.common.save}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
