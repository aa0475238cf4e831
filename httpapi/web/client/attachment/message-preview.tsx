import { Paperclip } from "lucide";
import { SentStickers } from "../emoji/sticker";
import { excerpt, excerptWithEmoji } from "../markdown/excerpt";
import { Markdown } from "../markdown/markdown";
import { Icon } from "../parts/icon";
import type { Message } from "../sdk/types";
import { isFolded } from "../state/block";
import { conversationOf } from "../state/conversation";
import { shownSpans } from "../state/extra";
import { placesOf } from "../state/match";
import { shownNameOf } from "../state/spoiler";
import { isMedia, needsCover, withCover } from "../state/stranger-cover";
import { loadedRows } from "../state/timeline";
import { text } from "../text";
import * as css from "./message-preview.module.css";
import type { ShownFile } from "./size";
import { isCovered } from "./spoiler";
import { Thumbnail, ThumbnailButton } from "./thumbnail";
import { viewPictures } from "./viewer";

const maxThumbnails = 3;
/** An excerpt begins this many characters before the first word that was found. */
const leadingCharacters = 60;

/** Notifications and saved messages have only a part of a message. */
type Previewed = Pick<Message, "id" | "authorId" | "directMessageGroupId" | "spans"> & Partial<Message>;

interface Props {
  message: Previewed;
  /** Whose nicknames and roles the mentions have; by default, those of the open community. */
  communityId?: string | null;
  /** The words of a search, which are highlighted. */
  words?: string[];
  /** Shows the formatted text, and thumbnails that open. Otherwise it has no controls, so it can be inside a link. */
  isWhole?: boolean;
}

/** The files of a message outside of its conversation, with the covers that they have there. */
export function shownFilesOf(message: Previewed): ShownFile[] {
  const sent = { ...message, attachments: message.attachments ?? [] };
  return (needsCover(sent, () => loadedRows(conversationOf(message))) ? withCover(sent) : sent).attachments;
}

/** The text and the files of a message in a list. It hides what the conversation hides. */
export function MessagePreview({ message, communityId, words = [], isWhole }: Props) {
  if (isFolded(message)) return <i class={css.excerpt}>{text.reply.originalBlocked}</i>;
  const stickers = message.extra?.stickers;
  const spans = shownSpans({ ...message, extra: { ...message.extra, stickers: [] } });
  const files = shownFilesOf(message).filter((file) => !stickers?.some(({ fileId }) => fileId === file.id));
  const media = files.filter(isMedia);
  const found = files.find((file) => placesOf(shownNameOf(file), words).length > 0);
  const others = files.filter((file) => file === found || !isMedia(file));
  const named = found ?? others[0];
  const open = (file: ShownFile) => {
    const shown = media.filter((one) => !isCovered(one));
    viewPictures(shown, shown.indexOf(file));
  };
  return (
    <>
      {isWhole ? (
        <div class={css.whole}>
          <Markdown spans={spans} />
        </div>
      ) : (
        <span class={css.excerpt}>
          {words.length > 0 ? (
            <Marked text={excerpt(spans, communityId)} words={words} />
          ) : (
            excerptWithEmoji(spans, communityId)
          )}
        </span>
      )}
      {stickers && (
        <span class={css.stickers}>
          <SentStickers message={message} communityId={communityId} />
        </span>
      )}
      {media.length > 0 && (
        <span class={css.thumbnails}>
          {media
            .slice(0, maxThumbnails)
            .map((file) =>
              isWhole ? (
                <ThumbnailButton key={file.id} file={file} onOpen={() => open(file)} />
              ) : (
                <Thumbnail key={file.id} file={file} />
              ),
            )}
          {media.length > maxThumbnails && `+${media.length - maxThumbnails}`}
        </span>
      )}
      {named && (
        <span class={css.file}>
          <Icon of={Paperclip} />
          <span>
            <Marked text={shownNameOf(named)} words={words} />
          </span>
          {others.length > 1 && ` +${others.length - 1}`}
        </span>
      )}
    </>
  );
}

/** A text with the words that were found highlighted. */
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
