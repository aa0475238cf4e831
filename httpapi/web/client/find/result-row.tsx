import { Paperclip } from "lucide";
import { excerpt } from "../markdown/excerpt";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { Icon } from "../parts/icon";
import { distinctNameOf } from "../state/channel-name";
import { shownSpans } from "../state/extra";
import { placesOf } from "../state/match";
import { nameHere } from "../state/nickname";
import { shownNameOf } from "../state/spoiler";
import { authorOf } from "../state/user";
import { moment, when } from "../text/format";
import { pathOfResult, showResult } from "./go-to";
import { type SearchResult, shown } from "./query";
import * as css from "./search.module.css";

/** The excerpt of a message begins this many characters before the first word that was found. */
const leadingCharacters = 60;

/** A search result. A click shows the message in its conversation. */
export function ResultRow({ result, words }: { result: SearchResult; words: string[] }) {
  const author = authorOf(result);
  const { attachments } = result;
  const file = attachments.find(({ filename }) => placesOf(filename, words).length > 0) ?? attachments[0];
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
          <Marked text={excerpt(shownSpans(result))} words={words} />
        </span>
        {file && (
          <span class={css.file}>
            <Icon of={Paperclip} />
            <span>
              <Marked text={shownNameOf(file)} words={words} />
            </span>
            {attachments.length > 1 && ` +${attachments.length - 1}`}
          </span>
        )}
      </a>
    </li>
  );
}

/** An excerpt of a message, with the words that were found highlighted. */
function Marked({ text, words }: { text: string; words: string[] }) {
  const places = placesOf(text, words);
  const start = Math.max(0, (places[0]?.[0] ?? 0) - leadingCharacters);
  const parts = [];
  let end = start;
  for (const [from, to] of places) {
    parts.push(text.slice(end, from), <mark key={from}>{text.slice(from, to)}</mark>);
    end = to;
  }
  return (
    <>
      {start > 0 && "… "}
      {parts}
      {text.slice(end, end + 300)}
    </>
  );
}
