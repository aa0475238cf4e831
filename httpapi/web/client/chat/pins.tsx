import { useLayoutEffect } from "preact/hooks";
import { MessagePreview } from "../attachment/message-preview";
import { pathOfNotification } from "../notice/place";
import { Avatar } from "../parts/avatar";
import { MessageBoundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { StaffMark } from "../parts/staff-mark";
import { toastFailure } from "../parts/toast";
import type { PinnedMessage } from "../sdk/types";
import { nameHere } from "../state/nickname";
import type { ChannelRef } from "../state/permission";
import { may } from "../state/permission";
import { pinsIn, setPinned } from "../state/pin";
import { staffAuthorOf } from "../state/staff";
import { deletedUser, isDeleted } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./pins.module.css";
import { jumpTo, SidePanel } from "./side-panel";
import * as frame from "./side-panel.module.css";

/** The panel with the pinned messages of a conversation. */
export function Pins({ id, communityId }: { id: string; communityId?: string }) {
  const pins = pinsIn(id);
  useLayoutEffect(() => () => pins.clear(), [pins]);
  return (
    <SidePanel title={text.chat.pins}>
      <LoadError of={pins} />
      {pins.value?.length === 0 && <p class={frame.empty}>{text.chat.noPins}</p>}
      <ul class={frame.list}>
        {pins.value?.map((message) => (
          <MessageBoundary key={message.id} resetOn={message}>
            <PinnedRow message={message} channel={communityId ? { id, communityId } : undefined} />
          </MessageBoundary>
        ))}
      </ul>
    </SidePanel>
  );
}

function PinnedRow({ message, channel }: { message: PinnedMessage; channel?: ChannelRef }) {
  const author = message.author && !isDeleted(message.authorId) ? message.author : deletedUser();
  const show = () =>
    jumpTo(pathOfNotification({ ...message, communityId: channel?.communityId, messageId: message.id }));
  return (
    <li class={css.pin}>
      <header>
        <Avatar user={author} size="tiny" />
        <b dir="auto">{nameHere(author)}</b>
        <StaffMark of={staffAuthorOf(message)} />
        <time dateTime={message.sentAt}>{moment(message.sentAt)}</time>
      </header>
      <MessagePreview message={message} isWhole />
      <footer>
        <Button size="small" onClick={show}>
          {text.chat.jump}
        </Button>
        {(!channel || may("UNPIN_MESSAGE", channel)) && (
          <Button size="small" kind="quiet" onClick={() => setPinned(message, false).catch(toastFailure)}>
            {text.chat.unpin}
          </Button>
        )}
      </footer>
    </li>
  );
}
