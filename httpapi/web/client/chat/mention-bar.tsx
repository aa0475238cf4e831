import { AtSign, X } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { type MessageLocation, pathOfNotification } from "../notice/place";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { panel } from "../state/panel";
import { go } from "../state/route";
import { dismissEarlierMention, markThreadRead } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import * as css from "./dock.module.css";

/** Leads to a thread with a mention, because the thread's first message may be far out of view. */
export function ThreadMention({ parentId }: { parentId: string }) {
  const open = () => {
    panel.value = { show: "thread", parentId };
  };
  return (
    <MentionBar action={text.chat.openThread} onOpen={open} onDismiss={() => markThreadRead(parentId)}>
      {text.chat.mentionedInThread}
    </MentionBar>
  );
}

/** Leads to one of `earlierMentions`, if an edit has added it and it's out of view. */
export function EarlierMention({ messages, about }: { messages: MessageWindow; about: MessageLocation }) {
  const { messageId } = about;
  const [isOutOfView, setOutOfView] = useState(false);
  const message = messages.rows.value.find(({ id }) => id === messageId);
  const dismiss = () => dismissEarlierMention(messageId);
  useEffect(() => {
    if (message && !message.editedAt) return dismiss(); // its notification was only late
    const row = document.querySelector(`[data-message="${messageId}"]`);
    if (!row) return setOutOfView(true);
    const observer = new IntersectionObserver((changes) =>
      changes.some(({ isIntersecting }) => isIntersecting) ? dismiss() : setOutOfView(true),
    );
    observer.observe(row);
    return () => observer.disconnect();
  }, [message]);
  const open = () => {
    dismiss();
    go(pathOfNotification(about));
  };
  if (!isOutOfView) return null;
  return (
    <MentionBar action={text.message.jumpTo} onOpen={open} onDismiss={dismiss}>
      {text.chat.mentionedEarlier}
    </MentionBar>
  );
}

interface Props {
  children: string;
  action: string;
  onOpen(): void;
  onDismiss(): void;
}

const MentionBar = ({ children, action, onOpen, onDismiss }: Props) => (
  <div class={css.mention}>
    <Icon of={AtSign} />
    <p role="status">{children}</p>
    <Button size="small" onClick={onOpen}>
      {action}
    </Button>
    <IconButton icon={X} label={text.login.notNow} onClick={onDismiss} />
  </div>
);
