import hljs from "highlight.js/lib/common";
import type { ComponentChildren } from "preact";
import * as css from "./highlight.module.css";

/** The library's kinds of tokens that have each color. */
const colors: [style: string, kinds: RegExp][] = [
  [css.comment, /^(comment|quote|meta)$/],
  [css.string, /^(string|regexp|addition)$/],
  [css.figure, /^(number|literal|attr|attribute|symbol|deletion)$/],
  [css.word, /^(keyword|built_in|type|name|section|selector-\w+)$/],
];

const entities: Record<string, string> = { "&amp;": "&", "&lt;": "<", "&gt;": ">", "&quot;": '"', "&#x27;": "'" };

/** Code with colors; undefined for an unknown language. The library's HTML is read, and never put into the page. */
export function highlight(code: string, language: string): ComponentChildren[] | undefined {
  if (!hljs.getLanguage(language)) return undefined;
  const html = hljs.highlight(code, { language, ignoreIllegals: true }).value;
  const shown: ComponentChildren[] = [];
  const styles: (string | undefined)[] = []; // of the open tags
  for (const [token, kind] of html.matchAll(/<span class="(?:hljs-)?([\w-]*)[^>]*>|<\/span>|[^<]+/g)) {
    const style = styles.at(-1);
    if (kind !== undefined) styles.push(colors.find(([, kinds]) => kinds.test(kind))?.[0] ?? style);
    else if (token === "</span>") styles.pop();
    else {
      const text = token.replace(/&[#\w]+;/g, (entity) => entities[entity] ?? entity);
      shown.push(style ? <span class={style}>{text}</span> : text);
    }
  }
  return shown;
}
