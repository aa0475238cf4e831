import { Plus, Smile } from "lucide";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { DropZone } from "../composer/drop";
import { Editor, type EditorControl } from "../composer/editor";
import { ComposerFiles } from "../composer/files";
import { FormatButton } from "../composer/format";
import { expandShorthand } from "../composer/shorthand";
import { emojiLabel } from "../emoji/image";
import { pickEmoji } from "../emoji/picker";
import { spansOfBotText } from "../markdown/bot-spans";
import { Markdown } from "../markdown/markdown";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { toast } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { maxAttachments, maxThreadName } from "../sdk/limits";
import type { Channel, Forum } from "../sdk/types";
import { draftOf, keepDraft, plainText } from "../state/draft";
import type { DraftSpan } from "../state/draft-span";
import { isCustomReaction } from "../state/emoji";
import { onKeys } from "../state/key";
import { findOutsiders, resolveMentions } from "../state/mention-lookup";
import { lacks, may } from "../state/permission";
import { sendOnce } from "../state/send-once";
import { addFiles, forgetFile, problemOf, retryFiles, uploadsOf } from "../state/upload";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import * as css from "./new-post.module.css";
import { PublicNote } from "./public-note";
import { existingTags, TagField } from "./tags";

export function Guidelines(props: { text: string }) {
  const spans = useMemo(() => spansOfBotText(props.text), [props.text]);
  return (
    <div>
      <Markdown spans={spans} />
    </div>
  );
}

interface Props {
  channel: Channel;
  forum: Forum;
  /** Called with the id of the new post, or without one if the user cancels. */
  onEnd: (postId?: string) => void;
}

/** The form for a new post. Its title, text, files and tags are stored as a draft until they are posted. */
export function NewPost({ channel, forum, onEnd }: Props) {
  const where = { kind: "channel", id: channel.id } as const;
  const titleDraft = `${channel.id}:title`;
  const tagsDraft = `${channel.id}:tags`;
  const form = useRef<HTMLFormElement>(null);
  const editor = useRef<EditorControl>(null);
  const fileInput = useRef<HTMLInputElement>(null);
  const [name, setName] = useState(() => plainText(draftOf(titleDraft)));
  const [chosenTags, setTags] = useState(() => plainText(draftOf(tagsDraft)).split(" "));
  const [busy, setBusy] = useState(false);
  const [error, setError] = useState("");
  useEffect(() => form.current?.querySelector("input")?.focus(), []);
  const tagIds = existingTags(forum, chosenTags);
  const mayAttach = !lacks("ATTACH_FILES", channel);

  const publish = async (typed: readonly DraftSpan[]) => {
    const files = uploadsOf(channel.id);
    const { spans: draft, silent, isExposed } = expandShorthand(typed, files.length > 0);
    const attachments = files.flatMap(({ file }) => file ?? []);
    if (busy || !form.current?.reportValidity()) return;
    if (draft.length + files.length === 0) return setError(text.forum.needsBody);
    if (isExposed) return setError(text.message.spoilerExposed);
    const problem = problemOf(files);
    if (problem) return setError(problem);
    if (attachments.length < files.length) return setError(text.forum.stillUploading);
    setBusy(true);
    try {
      const spans = await resolveMentions(where, draft.length > 0 ? draft : [{ type: "PLAINTEXT", text: "" }]);
      const post = { channelId: channel.id, name, tagIds, spans, attachments, silent };
      const { id } = await sendOnce(`post:${channel.id}`, post, (all) => command("post.create", all));
      if (!silent) void findOutsiders(where, spans);
      for (const file of files) forgetFile(file.id);
      keepDraft(where, []);
      keepDraft(titleDraft, []);
      keepDraft(tagsDraft, []);
      onEnd(id);
    } catch (failure) {
      if ((failure as Failure).errorCode === "ATTACHMENT_NOT_FOUND") retryFiles(files.map(({ id }) => id)); // they have expired
      setError(explain(failure));
      setBusy(false);
    }
  };
  const chooseTags = (ids: string[]) => {
    setTags(ids);
    keepDraft(tagsDraft, [{ type: "PLAINTEXT", text: ids.join(" ") }]);
  };
  const attach = (chosen: Iterable<File>) => {
    if (!mayAttach) toast(text.trouble.noPermissionToAttach, "error");
    else if (addFiles(channel.id, [...chosen]) > 0) toast(text.message.tooMany(maxAttachments), "error");
  };
  const insertEmoji = async (anchor: Element) => {
    const emoji = await pickEmoji(anchor, { withCustom: true });
    if (emoji) editor.current?.insert(isCustomReaction(emoji) ? `${emojiLabel(emoji)} ` : emoji);
  };
  return (
    <form
      ref={form}
      class={css.form}
      data-region
      aria-label={text.forum.newPost}
      onKeyDown={onKeys({ Escape: () => onEnd() })}
      onSubmit={(event) => {
        event.preventDefault();
        editor.current?.send();
      }}
    >
      <h2>{text.forum.newPost}</h2>
      <PublicNote channelId={channel.id} />
      {forum.guidelines && (
        <section class={css.guidelines}>
          <h3>{text.forum.guidelines}</h3>
          <Guidelines text={forum.guidelines} />
        </section>
      )}
      <TextField
        name="name"
        label={text.forum.title}
        value={name}
        required
        maxLength={maxThreadName}
        autocomplete="off"
        onKeyDown={onKeys({ Enter: () => form.current?.querySelector("textarea")?.focus() })}
        onInput={({ currentTarget: { value } }) => {
          setName(value);
          keepDraft(titleDraft, [{ type: "PLAINTEXT", text: value }]);
        }}
      />
      <div class={css.body}>
        <ComposerFiles draftId={channel.id} />
        <Editor
          control={editor}
          where={where}
          name={text.forum.body}
          placeholder={text.forum.bodyPlaceholder}
          initial={draftOf(where)}
          isLong
          mayBeEmpty
          onInput={(spans) => keepDraft(where, spans)}
          onFiles={attach}
          onSend={(_, typed) => {
            void publish(typed);
            return false; // the text stays, in case the server refuses the post
          }}
        />
        <div class={css.tools}>
          <input
            ref={fileInput}
            type="file"
            multiple
            hidden
            aria-label={text.message.attach}
            onChange={({ currentTarget }) => {
              attach(currentTarget.files ?? []);
              currentTarget.value = "";
            }}
          />
          {mayAttach && (
            <IconButton icon={Plus} label={text.message.attach} onClick={() => fileInput.current?.click()} />
          )}
          <FormatButton editor={editor} />
          <IconButton icon={Smile} label={text.message.emoji} onClick={(event) => insertEmoji(event.currentTarget)} />
        </div>
      </div>
      <TagField forum={forum} moderates={may("MANAGE_THREADS", channel)} chosen={tagIds} onChange={chooseTags} />
      {error && (
        <p class={css.error} role="alert">
          {error}
        </p>
      )}
      <div class={css.actions}>
        <Button kind="quiet" onClick={() => onEnd()}>
          {text.common.cancel}
        </Button>
        <Button kind="primary" type="submit" disabled={busy}>
          {text.forum.publish}
        </Button>
      </div>
      {mayAttach && <DropZone form={form} name={`#${channel.name}`} onFiles={attach} />}
    </form>
  );
}
