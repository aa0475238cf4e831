import { X } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { maxAliasName } from "../sdk/limits";
import { useDraft } from "../settings/draft";
import { PersonPicker, PersonRow } from "../settings/person";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { nameHere } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { keepUsers } from "../state/user";
import { text } from "../text";
import { command, read } from "../wire/connection";
import { explainGroupName } from "./group-name";

interface Props {
  id: string;
  communityId: string;
  /** Called after a change, because the server sends no event about groups. */
  onChange: () => void;
  onClose: () => void;
}

/** The dialog for a group of members who can be mentioned together: its name and members. */
export function Group({ id: groupId, communityId, onChange, onClose }: Props) {
  const [error, setError] = useState("");
  const loaded = useLoad("mentionGroups", groupId, async () => {
    const found = await read("alias.get", { groupId });
    keepUsers(found.members);
    return found;
  });
  const group = loaded.value;
  const draft = useDraft({ name: group?.name ?? "" });
  if (!group)
    return loaded.failure ? (
      <Dialog title={text.community.pages.groups} onClose={onClose}>
        <LoadError of={loaded} />
      </Dialog>
    ) : null;
  const reloadAfter = (change: Promise<unknown>) => change.then(() => loaded.reload()).then(onChange, toastFailure);
  const rename = async (event: SubmitEvent) => {
    event.preventDefault();
    try {
      await draft.save("alias.rename", { groupId });
      onChange();
      onClose();
    } catch (reason) {
      setError(explainGroupName(reason));
    }
  };
  const confirmDeletion = () => {
    onClose();
    openConfirm({
      title: text.community.deleteTitle(`@${group.name}`),
      note: withUndoNote(text.member.deleteGroupNote),
      button: text.member.deleteGroup,
      action: () =>
        command("alias.delete", { groupId })
          .then(() => offerUndo(communityId, groupId, { onRestored: onChange }))
          .then(onChange),
    });
  };
  return (
    <Dialog title={`@${group.name}`} onClose={onClose}>
      <LoadError of={loaded} />
      {mayInCommunity("CREATE_ALIAS_GROUP_MEMBER", communityId) && (
        <PersonPicker
          label={text.member.addToGroup}
          communityId={communityId}
          without={new Set(group.members.map(({ id }) => id))}
          onPick={(userId) => reloadAfter(command("alias.addMember", { groupId, userId }))}
        />
      )}
      <Rows>
        {group.members.map((member) => (
          <PersonRow key={member.id} userId={member.id}>
            {mayInCommunity("DELETE_ALIAS_GROUP_MEMBER", communityId) && (
              <IconButton
                icon={X}
                label={text.channel.showOut(nameHere(member))}
                onClick={() => reloadAfter(command("alias.removeMember", { groupId, userId: member.id }))}
              />
            )}
          </PersonRow>
        ))}
      </Rows>
      <form class={css.form} onSubmit={rename}>
        {mayInCommunity("UPDATE_ALIAS_GROUP", communityId) && (
          <TextField
            {...draft.field("name")}
            label={text.member.groupName}
            error={error}
            required
            maxLength={maxAliasName}
          />
        )}
        <DialogActions>
          {mayInCommunity("DELETE_ALIAS_GROUP", communityId) && (
            <Button kind="quiet" onClick={confirmDeletion}>
              {text.member.deleteGroup}
            </Button>
          )}
          {mayInCommunity("UPDATE_ALIAS_GROUP", communityId) && (
            <Button kind="primary" type="submit">
              {text.common.save}
            </Button>
          )}
        </DialogActions>
      </form>
    </Dialog>
  );
}
