import { X } from "lucide";
import { useEffect } from "preact/hooks";
import { Markdown } from "../markdown/markdown";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { toastFailure } from "../parts/toast";
import { panel } from "../state/panel";
import { may } from "../state/permission";
import { pins, unpin, watchPins } from "../state/pin";
import { go, pathOf } from "../state/route";
import { deletedUser, isDeleted, nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import type { PinnedMessage } from "../wire/types";
import * as css from "./pins.module.css";

const close = () => {
  panel.value = undefined;
};

/** The panel with the pinned messages of a channel. */
export function Pins({ channelId, communityId }: { channelId: string; communityId: string }) {
  useEffect(() => watchPins(channelId), [channelId]);
  return (
    <aside class={css.pins} aria-label={text.chat.pins} onKeyDown={(event) => event.key === "Escape" && close()}>
      <header class={css.head}>
        <h2>{text.chat.pins}</h2>
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      {pins.value?.length === 0 && <p class={css.empty}>{text.chat.noPins}</p>}
      <ul class={css.list}>
        {pins.value?.map((message) => (
          <PinnedRow key={message.id} message={message} communityId={communityId} />
        ))}
      </ul>
    </aside>
  );
}

function PinnedRow({ message, communityId }: { message: PinnedMessage; communityId: string }) {
  const { channelId } = message;
  const author = message.author && !isDeleted(message.authorId) ? message.author : deletedUser();
  const show = () => {
    if (innerWidth <= 720) close();
    go(pathOf.channel(communityId, channelId ?? "", message.id));
  };
  return (
    <li class={css.pin}>
      <header>
        <Avatar user={author} size="tiny" />
        <b>{nameOf(author)}</b>
        <time dateTime={message.sentAt}>{moment(message.sentAt)}</time>
      </header>
      <div class={css.text}>
        <Markdown spans={message.spans} />
        {message.attachments.length > 0 && (
          <small>{message.attachments.map(({ filename }) => filename).join(", ")}</small>
        )}
      </div>
      <footer>
        <Button size="small" onClick={show}>
          {text.chat.jump}
        </Button>
        {may("UNPIN_MESSAGE", communityId) && (
          <Button size="small" kind="quiet" onClick={() => unpin(message).catch(toastFailure)}>
            {text.chat.unpin}
          </Button>
        )}
      </footer>
    </li>
  );
}
