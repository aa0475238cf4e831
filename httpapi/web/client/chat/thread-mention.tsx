import { AtSign, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { panel } from "../state/panel";
import { markThreadRead } from "../state/unread";
import { text } from "../text";
import * as css from "./dock.module.css";

/** Leads to a thread with a mention, because the thread's first message may be far out of view. */
export function ThreadMention({ parentId }: { parentId: string }) {
  const open = () => {
    panel.value = { show: "thread", parentId };
  };
  return (
    <div class={css.mention}>
      <Icon of={AtSign} />
      <p role="status">{text.chat.mentionedInThread}</p>
      <Button size="small" onClick={open}>
        {text.chat.openThread}
      </Button>
      <IconButton icon={X} label={text.login.notNow} onClick={() => markThreadRead(parentId)} />
    </div>
  );
}
