import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { maxNickname } from "../sdk/limits";
import { communityOf } from "../state/community";
import { me } from "../state/me";
import { nicknameIn } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";

interface Props {
  communityId: string;
  userId: string;
  onClose: () => void;
}

/** The dialog that changes the nickname of the user or of another member. */
export function ChangeNickname({ communityId, userId, onClose }: Props) {
  const isOwn = userId === me.value?.id;
  const name = nameOf(userOf(userId));
  const save = async ({ nickname = "" }: Values) => {
    const change = { communityId, nickname: nickname.trim() };
    await (isOwn && mayInCommunity("CHANGE_NICKNAME", communityId)
      ? command("nickname.setOwn", change)
      : command("nickname.set", { ...change, userId }));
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
