import { ChevronDown } from "lucide";
import { useMemo } from "preact/hooks";
import { spansOfBotText } from "../markdown/bot-spans";
import { Markdown } from "../markdown/markdown";
import type { Spans } from "../markdown/render";
import { IconButton } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { openDialog } from "../parts/open";
import { text } from "../text";
import * as css from "./topic.module.css";

/** The topic of a channel in one line, and a button that shows all of it. */
export function Topic({ name, topic }: { name: string; topic: string }) {
  const spans = useMemo(() => spansOfBotText(topic), [topic]);
  return (
    <div class={css.topic}>
      <div class={css.line}>
        <Markdown spans={spans} />
      </div>
      <IconButton
        icon={ChevronDown}
        label={text.channel.showTopic}
        onClick={() => openDialog(TopicDialog, { name, spans })}
      />
    </div>
  );
}

/** The dialog with the whole topic of a channel. */
const TopicDialog = ({ name, spans, onClose }: { name: string; spans: Spans; onClose: () => void }) => (
  <Dialog title={`#${name}`} onClose={onClose}>
    <Markdown spans={spans} />
  </Dialog>
);
