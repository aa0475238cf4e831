import { CircleCheck } from "lucide";
import { useEffect } from "preact/hooks";
import { Attachments } from "../attachment/attachments";
import { Markdown } from "../markdown/markdown";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { isFolded } from "../state/block";
import { ownAttachments } from "../state/extra";
import { nameHere } from "../state/nickname";
import { authorOf } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { on } from "../wire/connection";
import * as css from "./thread.module.css";

/** Repeats the accepted reply below the question. */
export function PostAnswer({ id, replies }: { id: string; replies: MessageWindow }) {
  const loaded = useRead("thread", "message.get", { id });
  useEffect(() => on("updateThreadReply", ({ reply }) => reply.id === id && loaded.set(reply)), [id]);
  const rows = replies.rows.value;
  const answer = rows.find((reply) => reply.id === id) ?? loaded.value;
  if (answer?.id !== id || answer === rows[0] || isFolded(answer)) return null;
  return (
    <li class={css.answer}>
      <header>
        <Icon of={CircleCheck} />
        <h3>{text.forum.answerBy(answer.extra?.name || nameHere(authorOf(answer)))}</h3>
        <Button size="small" kind="quiet" onClick={() => replies.goTo(id, { highlight: true }).catch(toastFailure)}>
          {text.chat.jump}
        </Button>
      </header>
      <div>
        <Markdown spans={answer.spans} />
      </div>
      <Attachments files={ownAttachments(answer)} />
    </li>
  );
}
