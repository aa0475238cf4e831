import { Users } from "lucide";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { groupOf, othersIn } from "../state/group";
import { me } from "../state/me";
import { deletedUser, userOf } from "../state/user";
import { text } from "../text";
import * as css from "./picture.module.css";

/** The picture of a DM. That of a group always has two parts, so that it can't pass for the picture of a person. */
export function GroupPicture({ groupId, size = "list" }: { groupId: string; size?: "list" | "row" }) {
  const directGroup = groupOf(groupId);
  if (!directGroup) return null;
  if (directGroup.otherUserDeleted) return <Avatar user={deletedUser()} size={size} />;
  const [first = me.value?.id ?? "", second] = othersIn(directGroup);
  if (!directGroup.isGroup) return <Avatar user={pictureFields(first)} size={size} presence />;
  const { avatar } = directGroup;
  if (second && !avatar)
    return (
      <span class={`${css.duo} ${css[size]}`}>
        <Avatar user={pictureFields(first)} size="pair" />
        <Avatar user={pictureFields(second)} size="pair" />
      </span>
    );
  return (
    <span class={css.marked}>
      <Avatar user={avatar ? { id: groupId, avatarUrl: avatar } : pictureFields(first)} size={size} />
      <span class={css.mark} role="img" aria-label={text.people.groupDM}>
        <Icon of={Users} />
      </span>
    </span>
  );
}

const pictureFields = (id: string) => userOf(id) ?? { id, avatarUrl: null };
