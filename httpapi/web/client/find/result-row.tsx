import { MessagePreview } from "../attachment/message-preview";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { distinctNameOf } from "../state/channel-name";
import { nameHere } from "../state/nickname";
import { authorOf } from "../state/user";
import { moment, when } from "../text/format";
import { pathOfResult, showResult } from "./go-to";
import { type SearchResult, shown } from "./query";
import * as css from "./search.module.css";

/** A search result. A click shows the message in its conversation. */
export function ResultRow({ result, words }: { result: SearchResult; words: string[] }) {
  const author = authorOf(result);
  const open = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the browser opens a new tab
    event.preventDefault();
    showResult(result);
  };
  return (
    <li>
      <a
        class={css.result}
        href={pathOfResult(result)}
        aria-current={shown.value === result.id ? "true" : undefined}
        onClick={open}
      >
        <Avatar user={author ?? { id: result.authorId ?? "", avatarUrl: null }} size="tiny" />
        <span class={css.head}>
          <b data-hue={hueOf(author?.id ?? "")}>{(result.extra?.webhookId && result.extra.name) || nameHere(author)}</b>
          <small>{distinctNameOf(result.channelId) ?? result.channelName}</small>
          <time dateTime={result.sentAt} title={moment(result.sentAt)}>
            {when(result.sentAt)}
          </time>
        </span>
        <span class={css.text}>
          <MessagePreview message={result} words={words} />
        </span>
      </a>
    </li>
  );
}
