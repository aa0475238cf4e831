import { CircleAlert, Pencil, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { findCustomEmoji } from "../emoji/custom";
import { EmojiImage } from "../emoji/image";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import { FileDrop } from "../parts/file-drop";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { maxEmoji } from "../sdk/limits";
import type { CustomEmoji } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { customEmojiIn, typedAs } from "../state/emoji";
import { nameHere } from "../state/nickname";
import { isDeleted, userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import * as own from "./emoji.module.css";
import { RenameEmoji } from "./emoji-rename";
import { emojiUploads, uploadAgain, uploadEmoji } from "./emoji-upload";

const rowsPerStep = 50;

/** The page on which custom emoji are uploaded, renamed and deleted. */
export function EmojiSettings({ communityId }: { communityId: string }) {
  const list = customEmojiIn(communityId);
  const [query, setQuery] = useState("");
  const [shown, setShown] = useState(rowsPerStep);
  const count = list.value?.length;
  const found = findCustomEmoji(communityId, query);
  return (
    <>
      <p class={css.lead}>{text.emoji.lead}</p>
      <section class={css.section}>
        <FileDrop
          choose={text.emoji.choose}
          orDrop={text.emoji.orDrop}
          hint={text.emoji.hint}
          accept="image/*"
          multiple
          onFiles={(files) => uploadEmoji(communityId, files)}
        />
        <UploadResults communityId={communityId} />
      </section>
      <section class={css.section}>
        <LoadError of={list} />
        {count === 0 && <p class={css.none}>{text.emoji.none}</p>}
        {!!count && <h2>{text.emoji.count({ used: count, count: maxEmoji })}</h2>}
        {!!count && (count > 10 || query) && (
          <TextField
            name="query"
            type="search"
            label={text.emoji.search}
            value={query}
            autocomplete="off"
            onInput={(event) => setQuery(event.currentTarget.value)}
          />
        )}
        {!!count && found.length === 0 && <p class={css.none}>{text.emoji.noneFound}</p>}
        <Rows>
          {found.slice(0, shown).map((emoji) => (
            <EmojiRow key={emoji.id} emoji={emoji} />
          ))}
        </Rows>
        {found.length > shown && <Button onClick={() => setShown(shown + rowsPerStep)}>{text.member.showMore}</Button>}
      </section>
    </>
  );
}

/** The progress of the uploads, and a row for each file that was not added. */
function UploadResults({ communityId }: { communityId: string }) {
  const uploads = emojiUploads.value.filter((upload) => upload.communityId === communityId);
  const waiting = uploads.filter(({ state }) => state === "waiting").length;
  const notAdded = uploads.filter(({ problem }) => problem);
  const skipped = notAdded.length > 0 ? ` ${text.emoji.skipped(notAdded.length)}` : "";
  const summary =
    waiting > 0
      ? text.emoji.uploading({ position: uploads.length - waiting + 1, total: uploads.length })
      : text.emoji.added(uploads.length - notAdded.length) + skipped;
  return (
    <>
      <p role="status" class={own.summary}>
        {uploads.length > 0 && summary}
      </p>
      <Rows>
        {notAdded.map((upload) => (
          <Row
            key={uploads.indexOf(upload)}
            start={<Icon of={CircleAlert} />}
            title={upload.file.name}
            hint={upload.problem}
          >
            {upload.state !== "refused" && (
              <Button size="small" onClick={() => uploadAgain(upload)}>
                {upload.state === "duplicate" ? text.emoji.keepBoth : text.emoji.retry}
              </Button>
            )}
          </Row>
        ))}
      </Rows>
    </>
  );
}

function EmojiRow({ emoji }: { emoji: CustomEmoji }) {
  const { communityId, id: emojiId, createdBy } = emoji;
  const name = typedAs(emoji);
  const creator = createdBy && !isDeleted(createdBy) && nameHere(userOf(createdBy));
  const confirmDelete = () =>
    openConfirm({
      title: text.emoji.deleteTitle(name),
      note: withUndoNote(text.emoji.deleteNote),
      button: text.emoji.deleteButton,
      action: () => command("emoji.delete", { communityId, emojiId }).then(() => offerUndo(communityId, emojiId)),
    });
  return (
    <Row
      start={
        <span class={own.picture} aria-hidden="true">
          <EmojiImage emoji={emoji} />
        </span>
      }
      title={name}
      hint={creator && text.emoji.addedBy(creator)}
    >
      <IconButton icon={Pencil} label={text.emoji.rename(name)} onClick={() => openDialog(RenameEmoji, { emoji })} />
      <IconButton icon={Trash2} label={text.emoji.delete(name)} onClick={confirmDelete} />
    </Row>
  );
}
