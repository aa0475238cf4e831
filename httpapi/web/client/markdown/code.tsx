import { Check, Copy } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { copyText } from "../parts/clipboard";
import { loadCode } from "../parts/code";
import { loadable } from "../state/loader";
import { text } from "../text";
import * as css from "./markdown.module.css";

/** Longer code has no colors, because they would delay the page. In characters. */
const longestHighlighted = 10_000;

const highlighter = loadable({
  subject: "highlighting",
  load: async () => (await loadCode(() => import("./highlight"))).highlight,
});

/** A block of code with a button that copies it. */
export function CodeBlock({ code, language }: { code: string; language?: string }) {
  const [copied, setCopied] = useState(false);
  return (
    <figure dir="ltr" class={language ? css.code : css.unnamed}>
      <figcaption>
        {language}
        <IconButton
          icon={copied ? Check : Copy}
          label={copied ? text.common.copied : text.common.copy}
          onClick={async () => {
            setCopied(await copyText(code));
            setTimeout(() => setCopied(false), 2000);
          }}
        />
      </figcaption>
      <pre tabIndex={0}>
        <code>{(language && code.length <= longestHighlighted && highlighter.value?.(code, language)) || code}</code>
      </pre>
    </figure>
  );
}
