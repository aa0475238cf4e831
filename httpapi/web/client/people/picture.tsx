import { Avatar } from "../parts/avatar";
import { groupOf, othersIn } from "../state/group";
import { me } from "../state/me";
import { deletedUser, userOf } from "../state/user";
import * as css from "./picture.module.css";

/** The picture of a direct message group. Without one, it shows the other person, or two of several people. */
export function GroupPicture({ groupId, size = "list" }: { groupId: string; size?: "list" | "row" }) {
  const directGroup = groupOf(groupId);
  if (!directGroup) return null;
  if (directGroup.avatar) return <Avatar user={{ id: groupId, avatarUrl: directGroup.avatar }} size={size} />;
  if (directGroup.otherUserDeleted) return <Avatar user={deletedUser()} size={size} />;
  const [first = me.value?.id ?? "", second] = othersIn(directGroup);
  if (!directGroup.isGroup || !second) return <Avatar user={pictureFields(first)} size={size} presence />;
  return (
    <span class={`${css.duo} ${css[size]}`}>
      <Avatar user={pictureFields(first)} size="pair" />
      <Avatar user={pictureFields(second)} size="pair" />
    </span>
  );
}

const pictureFields = (id: string) => userOf(id) ?? { id, avatarUrl: null };
