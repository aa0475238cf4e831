import { CornerUpLeft } from "lucide";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { FileCard } from "../attachment/attachments";
import { shownFilesOf } from "../attachment/message-preview";
import type { ShownFile } from "../attachment/size";
import { Cover, isCovered } from "../attachment/spoiler";
import { ThumbnailButton } from "../attachment/thumbnail";
import { viewPictures } from "../attachment/viewer";
import { pathOfNotification } from "../notice/place";
import { followArrowKeys } from "../parts/arrow-keys";
import { Button, IconButton } from "../parts/button";
import { Choice } from "../parts/choice";
import { LoadError } from "../parts/load-error";
import { usePages } from "../parts/use-pages";
import type { Message } from "../sdk/types";
import { isFolded } from "../state/block";
import { type Conversation, conversationOf } from "../state/conversation";
import { ownAttachments } from "../state/extra";
import { nameHere } from "../state/nickname";
import { isMedia } from "../state/stranger-cover";
import { authorOf } from "../state/user";
import { text } from "../text";
import { date } from "../text/format";
import { on, read } from "../wire/connection";
import * as css from "./file-gallery.module.css";
import { distinct, pageAt, pageSize, positionOf, withMessage, withoutMessage } from "./file-list";
import { jumpTo, SidePanel } from "./side-panel";
import * as frame from "./side-panel.module.css";

type Kind = "MEDIA" | "NON_MEDIA";

interface Props {
  where: Conversation;
  communityId?: string;
}

interface Entry {
  file: ShownFile;
  message: Message;
}

/** The panel with the images, videos and other files of a conversation, newest first. */
export function FileGallery(props: Props) {
  const [kind, setKind] = useState<Kind>("MEDIA");
  const tabs = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => tabs.current?.querySelector("input")?.focus(), []);
  const options = [
    { value: "MEDIA", name: text.gallery.media },
    { value: "NON_MEDIA", name: text.gallery.files },
  ] as const;
  return (
    <SidePanel title={text.chat.gallery}>
      <div ref={tabs} class={css.tabs}>
        <Choice label={text.gallery.kind} options={options} value={kind} onChange={setKind} />
      </div>
      <Files key={kind + props.where.id} kind={kind} {...props} />
    </SidePanel>
  );
}

/** The messages with files of a kind, which follow the events of the conversation. */
function useMessages({ where, communityId }: Props, kind: Kind) {
  const scope = communityId ? { communityId, channelId: where.id } : { groupId: where.id };
  const list = usePages("files", where.id, async (token) => {
    const { messages } = await read("search.messages", {
      ...scope,
      ...positionOf(token),
      fileType: kind,
      limit: pageSize,
    });
    return pageAt(token, messages);
  });
  const { source } = list;
  useLayoutEffect(() => {
    const put = (message: Message) => {
      const isListed = source.peek()?.rows.some(({ id }) => id === message.id);
      if (conversationOf(message).id === where.id && (isListed || message.attachments.length > 0))
        source.change((page) => withMessage(page, message));
    };
    const stops = [
      on("newMessage", ({ message }) => put(message)),
      on("newDirectMessage", ({ message }) => put(message)),
      on("newThreadReply", ({ reply }) => put(reply)),
      on("updateMessage", ({ message }) => put(message)),
      on("deleteMessage", ({ messageId }) => source.change((page) => withoutMessage(page, messageId))),
      on("gap", () => source.invalidate()),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  return list;
}

function Files({ kind, ...props }: Props & { kind: Kind }) {
  const { rows, source, more } = useMessages(props, kind);
  const showsMedia = kind === "MEDIA";
  const entries = distinct(rows ?? [])
    .filter((message) => !message.deletedAt && !isFolded(message))
    .flatMap((message) =>
      shownFilesOf({ ...message, attachments: ownAttachments(message) }).map((file) => ({ file, message })),
    )
    .filter(({ file }) => isMedia(file) === showsMedia);
  const jump = ({ message }: Entry) =>
    jumpTo(pathOfNotification({ ...message, communityId: props.communityId, messageId: message.id }));
  const view = (entry: Entry) => {
    const shown = entries.filter(({ file }) => !isCovered(file));
    const files = shown.map((one) => ({ ...one.file, caption: originOf(one), onJump: () => jump(one) }));
    viewPictures(files, shown.indexOf(entry));
  };
  return (
    <div class={frame.list}>
      <LoadError of={source} />
      {rows && !more && entries.length === 0 && (
        <p class={frame.empty}>{showsMedia ? text.gallery.noMedia : text.gallery.noFiles}</p>
      )}
      <ul ref={showsMedia ? followArrowKeysInGrid : followArrowKeys} class={showsMedia ? css.grid : css.files}>
        {entries.map((entry) => (
          <li key={entry.message.id + entry.file.id}>
            {showsMedia ? (
              <ThumbnailButton file={entry.file} onOpen={() => view(entry)} />
            ) : (
              <>
                {isCovered(entry.file) ? <Cover file={entry.file} /> : <FileCard file={entry.file} />}
                <IconButton icon={CornerUpLeft} label={text.message.jumpTo} onClick={() => jump(entry)} />
                <small>{originOf(entry)}</small>
              </>
            )}
          </li>
        ))}
      </ul>
      {more && <More key={entries.length} load={more} />}
    </div>
  );
}

/** As many columns as the styles have. */
const followArrowKeysInGrid = (list: HTMLElement | null) => followArrowKeys(list, 3);

const originOf = ({ message }: Entry) =>
  [message.extra?.name || nameHere(authorOf(message)), date(message.sentAt)].join(" · ");

/** Loads the next page when it scrolls into view. The button remains in case that fails, or adds nothing to show. */
function More({ load }: { load: () => Promise<unknown> }) {
  const end = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting && void load());
    if (end.current) observer.observe(end.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={end} class={frame.more}>
      <Button size="small" onClick={load}>
        {text.gallery.older}
      </Button>
    </div>
  );
}
