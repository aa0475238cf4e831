import { X } from "lucide";
import { useLayoutEffect } from "preact/hooks";
import { Markdown } from "../markdown/markdown";
import { pathOfNotification } from "../notice/place";
import { Avatar } from "../parts/avatar";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { StaffMark } from "../parts/staff-mark";
import { toastFailure } from "../parts/toast";
import type { PinnedMessage } from "../sdk/types";
import { onKeys } from "../state/key";
import { nameHere } from "../state/nickname";
import { panel } from "../state/panel";
import type { ChannelRef } from "../state/permission";
import { may } from "../state/permission";
import { pinsIn, setPinned } from "../state/pin";
import { go } from "../state/route";
import { shownNameOf } from "../state/spoiler";
import { staffAuthorOf } from "../state/staff";
import { deletedUser, isDeleted } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./pins.module.css";

const close = () => {
  panel.value = undefined;
};

/** The panel with the pinned messages of a conversation. */
export function Pins({ id, communityId }: { id: string; communityId?: string }) {
  const pins = pinsIn(id);
  useLayoutEffect(() => () => pins.clear(), [pins]);
  return (
    <aside class={css.pins} aria-label={text.chat.pins} onKeyDown={onKeys({ Escape: close })}>
      <header class={css.head}>
        <h2>{text.chat.pins}</h2>
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      <LoadError of={pins} />
      {pins.value?.length === 0 && <p class={css.empty}>{text.chat.noPins}</p>}
      <ul class={css.list}>
        {pins.value?.map((message) => (
          <MessageBoundary key={message.id} resetOn={message}>
            <PinnedRow message={message} channel={communityId ? { id, communityId } : undefined} />
          </MessageBoundary>
        ))}
      </ul>
    </aside>
  );
}

function PinnedRow({ message, channel }: { message: PinnedMessage; channel?: ChannelRef }) {
  const author = message.author && !isDeleted(message.authorId) ? message.author : deletedUser();
  const show = () => {
    if (innerWidth <= 720) close();
    go(pathOfNotification({ ...message, communityId: channel?.communityId, messageId: message.id }));
  };
  return (
    <li class={css.pin}>
      <header>
        <Avatar user={author} size="tiny" />
        <b dir="auto">{nameHere(author)}</b>
        <StaffMark of={staffAuthorOf(message)} />
        <time dateTime={message.sentAt}>{moment(message.sentAt)}</time>
      </header>
      <div class={css.text}>
        <Markdown spans={message.spans} />
        {message.attachments.length > 0 && <small>{message.attachments.map(shownNameOf).join(" · ")}</small>}
      </div>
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
