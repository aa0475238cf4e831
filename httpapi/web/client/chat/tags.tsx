import { Check, CircleCheck, Lock, Pin } from "lucide";
import { hues } from "../parts/bird";
import { Icon } from "../parts/icon";
import { maxPostTags } from "../sdk/limits";
import type { Forum, ForumTag, Message } from "../sdk/types";
import { channelAround } from "../state/thread-name";
import { text } from "../text";
import * as css from "./tags.module.css";

/** The color of a tag. Neighbors in the forum's list get hues that are far apart. */
const hueOf = (tags: ForumTag[], id: string) => hues[(5 + 3 * tags.findIndex((tag) => tag.id === id)) % hues.length];

/** The state and the tags of a post or named thread. */
export function PostLabels({ message }: { message: Message }) {
  const thread = message.extra?.thread;
  const forum = channelAround(message)?.forum;
  return (
    <>
      {forum && message.pinned && (
        <span class={css.state}>
          <Icon of={Pin} />
          {text.chat.pinned}
        </span>
      )}
      {thread?.solved && (
        <span class={`${css.state} ${css.solved}`}>
          <Icon of={CircleCheck} />
          {text.forum.solved}
        </span>
      )}
      {thread?.locked && (
        <span class={css.state}>
          <Icon of={Lock} />
          {text.forum.locked}
        </span>
      )}
      {forum?.tags
        .filter(({ id }) => thread?.tagIds?.includes(id))
        .map(({ id, name }) => (
          <span key={id} class={css.tag} data-hue={hueOf(forum.tags, id)} dir="auto">
            {name}
          </span>
        ))}
    </>
  );
}

interface Props {
  forum: Forum;
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
}

/** A button for each tag, which chooses it or takes that back. */
export function TagButtons(props: Props & { tags?: ForumTag[]; isDisabled?: (tag: ForumTag) => boolean }) {
  const { forum, tags = forum.tags, chosen, onChange, isDisabled } = props;
  return tags.map((tag) => {
    const isChosen = chosen.includes(tag.id);
    return (
      <button
        key={tag.id}
        type="button"
        class={css.choice}
        data-hue={hueOf(forum.tags, tag.id)}
        aria-pressed={isChosen}
        disabled={isDisabled?.(tag)}
        onClick={() => onChange(isChosen ? chosen.filter((id) => id !== tag.id) : [...chosen, tag.id])}
      >
        {isChosen ? <Icon of={Check} /> : <i />}
        <bdi>{tag.name}</bdi>
      </button>
    );
  });
}

/** Those of some tag ids that a forum still has. */
export const existingTags = (forum: Forum | null | undefined, ids: readonly string[] = []) =>
  ids.filter((id) => forum?.tags.some((tag) => tag.id === id));

/** The part of a form in which the user chooses the tags of a post. */
export function TagField({ moderates, ...props }: Props & { moderates: boolean }) {
  const { forum } = props;
  const isChosen = ({ id }: ForumTag) => props.chosen.includes(id);
  const tags = forum.tags.filter((tag) => moderates || !tag.moderated || isChosen(tag));
  if (tags.length === 0) return null;
  const isDisabled = (tag: ForumTag) =>
    (tag.moderated && !moderates) || (!isChosen(tag) && props.chosen.length >= maxPostTags);
  return (
    <fieldset class={css.field}>
      <legend>
        {text.forum.tags}{" "}
        <small>{(forum.tagRequired ? text.forum.chooseRequiredTags : text.forum.chooseTags)(maxPostTags)}</small>
      </legend>
      <TagButtons tags={tags} isDisabled={isDisabled} {...props} />
    </fieldset>
  );
}
