import { Check, Copy } from "lucide";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { copyText } from "../parts/clipboard";
import { text } from "../text";
import * as css from "./markdown.module.css";

/** A block of code with a button that copies it. */
export function CodeBlock({ code, language }: { code: string; language?: string }) {
  const [copied, setCopied] = useState(false);
  return (
    <figure class={language ? css.code : css.unnamed}>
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
        <code>{language && code.length < 10_000 ? highlight(code) : code}</code>
      </pre>
    </figure>
  );
}

/** The keywords of common languages. */
const keywords =
  "async|await|break|case|catch|class|const|continue|def|default|defer|do|elif|else|enum|except|export|extends|false|finally|fn|for|from|func|function|if|impl|import|in|interface|let|match|mut|new|nil|none|None|null|package|private|pub|public|raise|return|select|self|static|struct|switch|this|throw|true|True|False|try|type|use|var|void|while|with|yield";
/** Matches comments, strings, numbers and keywords in most languages. */
const tokens = new RegExp(
  `(\\/\\/.*|(?<![^\\s])# .*|\\/\\*[^]*?\\*\\/)|("(?:[^"\\\\\\n]|\\\\.)*"|'(?:[^'\\\\\\n]|\\\\.)*')|\\b(\\d[\\d._]*)\\b|\\b(${keywords})\\b`,
  "g",
);

function highlight(code: string): ComponentChildren[] {
  const shown: ComponentChildren[] = [];
  let position = 0;
  for (const { 0: all, 1: comment, 2: string, 3: figure, index } of code.matchAll(tokens)) {
    shown.push(code.slice(position, index));
    position = index + all.length;
    const kind = comment ? css.comment : string ? css.string : figure ? css.figure : css.word;
    shown.push(<span class={kind}>{all}</span>);
  }
  shown.push(code.slice(position));
  return shown;
}
