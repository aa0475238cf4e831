import { CircleAlert, Pencil, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { EmojiImage } from "../emoji/image";
import { StickerImage } from "../emoji/sticker";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import { FileDrop } from "../parts/file-drop";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { nameHere } from "../state/nickname";
import { isDeleted, userOf } from "../state/user";
import { text } from "../text";
import * as own from "./emoji.module.css";
import { RenameEmoji } from "./emoji-rename";
import { emojiUploads, uploadAgain, uploadEmoji } from "./emoji-upload";
import { type Expression, type ExpressionKind, emojiKind, stickerKind } from "./kind";
import { EditSticker } from "./sticker-edit";

const rowsPerStep = 50;

export const EmojiSettings = ({ communityId }: { communityId: string }) => (
  <Collection kind={emojiKind} communityId={communityId} />
);

export const StickerSettings = ({ communityId }: { communityId: string }) => (
  <Collection kind={stickerKind} communityId={communityId} />
);

interface Props {
  kind: ExpressionKind;
  communityId: string;
}

/** The page on which custom emoji or stickers are uploaded, renamed and deleted. */
function Collection({ kind, communityId }: Props) {
  const { words } = kind;
  const list = kind.listIn(communityId);
  const [query, setQuery] = useState("");
  const [shown, setShown] = useState(rowsPerStep);
  const count = list.value?.length;
  const found = kind.find(communityId, query);
  return (
    <>
      <p class={css.lead}>{words.lead}</p>
      <section class={css.section}>
        <FileDrop
          choose={words.choose}
          orDrop={text.emoji.orDrop}
          hint={words.hint}
          accept="image/*"
          multiple
          onFiles={(files) => uploadEmoji(kind, communityId, files)}
        />
        <UploadResults kind={kind} communityId={communityId} />
      </section>
      <section class={css.section}>
        <LoadError of={list} />
        {count === 0 && <p class={css.none}>{words.none}</p>}
        {!!count && <h2>{words.count({ used: count, count: kind.limit })}</h2>}
        {!!count && (count > 10 || query) && (
          <TextField
            name="query"
            type="search"
            label={words.search}
            value={query}
            autocomplete="off"
            onInput={(event) => setQuery(event.currentTarget.value)}
          />
        )}
        {!!count && found.length === 0 && <p class={css.none}>{words.noneFound}</p>}
        <Rows>
          {found.slice(0, shown).map((expression) => (
            <ExpressionRow key={expression.id} kind={kind} expression={expression} />
          ))}
        </Rows>
        {found.length > shown && <Button onClick={() => setShown(shown + rowsPerStep)}>{text.member.showMore}</Button>}
      </section>
    </>
  );
}

/** The progress of the uploads, and a row for each file that was not added. */
function UploadResults({ kind, communityId }: Props) {
  const uploads = emojiUploads.value.filter((upload) => upload.kind === kind && upload.communityId === communityId);
  const waiting = uploads.filter(({ state }) => state === "waiting").length;
  const notAdded = uploads.filter(({ problem }) => problem);
  const skipped = notAdded.length > 0 ? ` ${text.emoji.skipped(notAdded.length)}` : "";
  const summary =
    waiting > 0
      ? text.emoji.uploading({ position: uploads.length - waiting + 1, total: uploads.length })
      : kind.words.added(uploads.length - notAdded.length) + skipped;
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

function ExpressionRow({ kind, expression }: { kind: ExpressionKind; expression: Expression }) {
  const { communityId, id, createdBy } = expression;
  const name = kind.titleOf(expression);
  const sticker = "keywords" in expression && expression;
  const creator = createdBy && !isDeleted(createdBy) && nameHere(userOf(createdBy));
  const confirmDelete = () =>
    openConfirm({
      title: text.emoji.deleteTitle(name),
      note: withUndoNote(kind.words.deleteNote),
      button: kind.words.deleteButton,
      action: () => kind.remove(expression).then(() => offerUndo(communityId, id)),
    });
  return (
    <Row
      start={
        <span class={sticker ? own.sticker : own.picture} aria-hidden="true">
          {sticker ? <StickerImage {...sticker} /> : <EmojiImage emoji={expression} />}
        </span>
      }
      title={name}
      hint={creator && text.emoji.addedBy(creator)}
    >
      <IconButton
        icon={Pencil}
        label={sticker ? text.sticker.edit(name) : text.emoji.rename(name)}
        onClick={() =>
          sticker ? openDialog(EditSticker, { sticker }) : openDialog(RenameEmoji, { emoji: expression })
        }
      />
      <IconButton icon={Trash2} label={text.emoji.delete(name)} onClick={confirmDelete} />
    </Row>
  );
}
