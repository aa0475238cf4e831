import { ChevronDown } from "lucide";
import { useMemo } from "preact/hooks";
import { openDialog } from "../manage/open";
import { Markdown } from "../markdown/markdown";
import { IconButton } from "../parts/button";
import { text } from "../text";
import * as css from "./topic.module.css";

/** The topic of a channel in one line, and a button that shows all of it. */
export function Topic({ name, topic }: { name: string; topic: string }) {
  const spans = useMemo(() => [{ type: "PLAINTEXT", text: topic } as const], [topic]);
  return (
    <div class={css.topic}>
      <div class={css.line}>
        <Markdown spans={spans} />
      </div>
      <IconButton
        icon={ChevronDown}
        label={text.channel.showTopic}
        onClick={() => openDialog(() => import("./topic-dialog"), { name, spans })}
      />
    </div>
  );
}
