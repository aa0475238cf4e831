import { Ban, DoorOpen, Tags, Timer, Trash2 } from "lucide";
import { MenuItem } from "../parts/menu";
import { me } from "../state/me";
import { may } from "../state/permission";
import { userOf } from "../state/user";
import { text } from "../text";
import { openDialog } from "./open";
import type { Sanction } from "./sanction";

interface Props {
  communityId: string;
  userId: string;
  /** The message, if this is the menu of a message. */
  messageId?: string;
}

/** The entries for moderators in the menus of messages, members and profiles. */
export function ModerationItems({ communityId, userId, messageId }: Props) {
  const { manage } = text;
  // Nobody can time out, kick or ban himself or an owner of the server.
  const canBeSanctioned = userId !== me.value?.id && userOf(userId)?.role !== "OWNER";
  const openSanction = (kind: Sanction) => () => openDialog(() => import("./sanction"), { communityId, userId, kind });
  return (
    <>
      {messageId && userId !== me.value?.id && may("DELETE_ANY_MESSAGE", communityId) && (
        <MenuItem
          icon={Trash2}
          danger
          onClick={() => openDialog(() => import("./remove-message"), { messageId, authorId: userId })}
        >
          {manage.removeMessage}
        </MenuItem>
      )}
      {!messageId && may("UPDATE_MEMBER", communityId) && (
        <MenuItem icon={Tags} onClick={() => openDialog(() => import("./member-roles"), { communityId, userId })}>
          {manage.changeRoles}
        </MenuItem>
      )}
      {canBeSanctioned && may("TIMEOUT_USER", communityId) && (
        <MenuItem icon={Timer} onClick={openSanction("timeout")}>
          {manage.timeout}
        </MenuItem>
      )}
      {canBeSanctioned && may("KICK_USER", communityId) && (
        <MenuItem icon={DoorOpen} danger onClick={openSanction("kick")}>
          {manage.kick}
        </MenuItem>
      )}
      {canBeSanctioned && may("BAN_USER", communityId) && (
        <MenuItem icon={Ban} danger onClick={openSanction("ban")}>
          {manage.ban}
        </MenuItem>
      )}
    </>
  );
}
