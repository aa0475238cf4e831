import { Plus, X } from "lucide";
import { useEffect, useRef } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { TextArea } from "../parts/field";
import { Form } from "../parts/form";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { maxForumTags, maxGuidelines, maxTagName } from "../sdk/limits";
import type { Forum, ForumTag } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { useDraft } from "../settings/draft";
import { SaveBar } from "../settings/save-bar";
import { text } from "../text";
import * as css from "./forum-settings.module.css";

const hasOpenTag = (tags: ForumTag[]) => tags.some(({ moderated }) => !moderated);

function cleaned(forum: Forum): Forum {
  const tags = forum.tags.map((tag) => ({ ...tag, name: tag.name.trim() })).filter(({ name }) => name);
  return { ...forum, tags, tagRequired: forum.tagRequired && hasOpenTag(tags) };
}

/** The form with the guidelines, the tags and the order of a forum. */
export function ForumSettings({ id, forum }: { id: string; forum: Forum }) {
  const { values: draft, set: change, bar, reset, save } = useDraft(forum);
  const { tags, tagRequired } = cleaned(draft);
  const hasDuplicate = new Set(tags.map(({ name }) => name.toLowerCase())).size < tags.length;
  const canRequire = hasOpenTag(tags);
  const submit = async () => {
    if (hasDuplicate) return;
    await save("forum.update", { id }, cleaned);
    reset();
    toast(text.form.saved);
  };
  return (
    <Form submit={submit}>
      {({ errors }) => (
        <>
          <TextArea
            name="guidelines"
            label={text.forum.guidelines}
            hint={text.forum.guidelinesHint}
            error={errors.guidelines}
            rows={4}
            maxLength={maxGuidelines}
            value={draft.guidelines}
            onInput={(event) => change({ guidelines: event.currentTarget.value })}
          />
          <TagEditor tags={draft.tags} hasDuplicate={hasDuplicate} onChange={(next) => change({ tags: next })} />
          <Rows>
            <SwitchRow
              label={text.forum.tagRequired}
              hint={canRequire ? undefined : text.forum.tagRequiredHint}
              checked={tagRequired}
              disabled={!canRequire}
              onChange={(isOn) => change({ tagRequired: isOn })}
            />
          </Rows>
          <SelectField
            label={text.forum.defaultSort}
            value={draft.defaultSort}
            options={(["ACTIVITY", "CREATION"] as const).map((value) => ({ value, name: text.forum.sorts[value] }))}
            onChange={(defaultSort) => change({ defaultSort })}
          />
          <SaveBar {...bar} />
        </>
      )}
    </Form>
  );
}

function TagEditor(props: { tags: ForumTag[]; hasDuplicate: boolean; onChange: (tags: ForumTag[]) => void }) {
  const { tags, hasDuplicate, onChange } = props;
  const root = useRef<HTMLFieldSetElement>(null);
  const countBefore = useRef(tags.length);
  useEffect(() => {
    const target = tags.length > countBefore.current ? "li:last-child > input" : ":scope > button";
    if (tags.length !== countBefore.current) root.current?.querySelector<HTMLElement>(target)?.focus();
    countBefore.current = tags.length;
  }, [tags.length]);
  const change = (tag: ForumTag, part: Partial<ForumTag>) =>
    onChange(tags.map((other) => (other === tag ? { ...tag, ...part } : other)));
  return (
    <fieldset ref={root} class={css.tags}>
      <legend>{text.forum.tags}</legend>
      <small>{text.forum.tagsHint(maxForumTags)}</small>
      <ul>
        {tags.map((tag, i) => (
          <li key={tag.id}>
            <input
              dir="auto"
              aria-label={text.forum.tagName(i + 1)}
              value={tag.name}
              maxLength={maxTagName}
              autocomplete="off"
              onInput={(event) => change(tag, { name: event.currentTarget.value })}
            />
            <label>
              <input
                type="checkbox"
                checked={tag.moderated}
                onChange={(event) => change(tag, { moderated: event.currentTarget.checked })}
              />
              {text.forum.moderatorsOnly}
            </label>
            <IconButton
              icon={X}
              label={text.forum.removeTag(tag.name)}
              onClick={() => onChange(tags.filter((other) => other !== tag))}
            />
          </li>
        ))}
      </ul>
      {hasDuplicate && <p role="alert">{text.forum.duplicateTag}</p>}
      <Button
        icon={Plus}
        disabled={tags.length >= maxForumTags}
        onClick={() => onChange([...tags, { id: newUuid(), name: "", moderated: false }])}
      >
        {text.forum.addTag}
      </Button>
    </fieldset>
  );
}
