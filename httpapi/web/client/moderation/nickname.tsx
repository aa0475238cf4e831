import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxNickname } from "../sdk/limits";
import { useEdit } from "../settings/edit";
import { communityOf } from "../state/community";
import { me } from "../state/me";
import { nicknameIn } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";

interface Props {
  communityId: string;
  userId: string;
  onClose: () => void;
}

/** The dialog that changes the nickname of the user or of another member. */
export function ChangeNickname({ communityId, userId, onClose }: Props) {
  const isOwn = userId === me.value?.id;
  const name = nameOf(userOf(userId));
  const edit = useEdit({ nickname: nicknameIn(communityId, userId) });
  const save = async ({ nickname = "" }: Values) => {
    const change = { nickname: nickname.trim() };
    await (isOwn && mayInCommunity("CHANGE_NICKNAME", communityId)
      ? edit("nickname.setOwn", { communityId }, change)
      : edit("nickname.set", { communityId, userId }, change));
    onClose();
  };
  return (
    <Dialog title={text.member.changeNickname} onClose={onClose}>
      <Form submit={save}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="nickname"
              label={isOwn ? text.joining.nickname : text.joining.nicknameOf(name)}
              hint={text.joining.nicknameHint(communityOf(communityId)?.name ?? "")}
              error={errors.nickname}
              defaultValue={nicknameIn(communityId, userId) ?? ""}
              placeholder={name}
              maxLength={maxNickname}
              autocomplete="off"
            />
            <SubmitActions label={text.common.save} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
