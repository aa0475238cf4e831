import { EyeOff, type IconNode } from "lucide";
import type { ComponentChildren } from "preact";
import { MessagePreview } from "../attachment/message-preview";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import type { SavedContent } from "../sdk/types";
import { communityOf } from "../state/community";
import { nameOfGroup } from "../state/group";
import { deletedUser, nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import * as inbox from "./inbox.module.css";
import { pathOfNotification } from "./place";
import * as css from "./saved.module.css";

/** Takes the place of an avatar. */
export const RoundIcon = ({ of }: { of: IconNode }) => (
  <span class={css.roundIcon}>
    <Icon of={of} />
  </span>
);

interface Props {
  messageId: string;
  message: SavedContent | null;
  icon?: IconNode;
  onOpen?: () => void;
  children?: ComponentChildren;
}

/** The first two cells of a saved message's row: its author, and a link with its text. */
export function SavedCells({ messageId, message, icon, onOpen, children }: Props) {
  if (!message)
    return (
      <>
        <RoundIcon of={EyeOff} />
        <p class={css.unavailable}>{text.saved.unavailable}</p>
      </>
    );
  const { communityId, channelName, directMessageGroupId: groupId } = message;
  const author = message.author ?? deletedUser();
  const place = groupId
    ? [text.chat.directMessages, nameOfGroup(groupId)]
    : [communityOf(communityId ?? "")?.name, `#${channelName}`];
  return (
    <>
      <span class={inbox.face}>
        <Avatar user={author} />
        {icon && (
          <i>
            <Icon of={icon} />
          </i>
        )}
      </span>
      <a href={pathOfNotification({ ...message, messageId })} onClick={onOpen}>
        <span class={inbox.what}>
          <span>
            <b>{nameOf(author)}</b>
          </span>
          <small>{moment(message.sentAt)}</small>
        </span>
        <small class={inbox.where}>{[...place, message.threadName].filter(Boolean).join(" › ")}</small>
        <span class={inbox.quote}>
          <MessagePreview message={{ ...message, id: messageId, authorId: author.id }} communityId={communityId} />
        </span>
        {children}
      </a>
    </>
  );
}
