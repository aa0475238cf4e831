import { Check, X } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { useId } from "../parts/use-id";
import { isBlocked } from "../state/block";
import { peopleWithRelation } from "../state/friend";
import { onKeys } from "../state/key";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { useFoundPeople } from "./found";
import * as css from "./picker.module.css";

interface Props {
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
  /** People who can't be chosen. */
  without?: readonly string[];
  /** The first text of the search field. */
  name?: string;
}

/** Lets the user choose people by a part of their names. Before he types, it offers his friends. */
export function PeoplePicker({ chosen, onChange, without = [], name = "" }: Props) {
  const list = useId();
  const field = useRef<HTMLInputElement>(null);
  const [part, setPart] = useState(name);
  const [active, setActive] = useState(0);
  const { search, found } = useFoundPeople(part);
  const friends = part ? [] : (peopleWithRelation("friends") ?? []).map(userOf).filter((user) => user !== undefined);
  const people = (friends.length > 0 ? friends : found)?.filter(({ id }) => !without.includes(id) && !isBlocked(id));
  useEffect(() => document.getElementById(`${list}-${active}`)?.scrollIntoView({ block: "nearest" }), [active]);

  const toggle = (id: string) => {
    onChange(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id]);
    setPart("");
    setActive(0);
    field.current?.focus();
  };
  const count = people?.length ?? 0;
  const current = people?.[active];
  const move = (step: number) => () => count > 0 && setActive((active + step + count) % count);
  const handleKey = onKeys({
    ArrowDown: move(1),
    ArrowUp: move(-1),
    Enter: current && (() => (part !== "" || chosen.length === 0) && toggle(current.id)),
    Backspace: () => !part && onChange(chosen.slice(0, -1)),
  });
  return (
    <div class={css.picker}>
      <label class={css.field}>
        <span>{text.people.to}</span>
        {chosen.map((id) => (
          <button
            key={id}
            type="button"
            class={css.chosen}
            aria-label={text.people.remove(nameOf(userOf(id)))}
            onClick={() => toggle(id)}
          >
            {nameOf(userOf(id))}
            <Icon of={X} />
          </button>
        ))}
        <input
          dir="auto"
          ref={field}
          autofocus
          value={part}
          role="combobox"
          aria-label={text.people.findPeople}
          aria-expanded="true"
          aria-controls={list}
          aria-activedescendant={people?.length ? `${list}-${active}` : undefined}
          placeholder={chosen.length === 0 ? text.people.findPeople : ""}
          autocomplete="off"
          spellcheck={false}
          onInput={(event) => {
            setPart(event.currentTarget.value);
            setActive(0);
          }}
          onKeyDown={handleKey}
        />
      </label>
      <LoadError of={search} />
      {people?.length === 0 && <p class={css.none}>{text.people.nobodyFound(part)}</p>}
      <div id={list} class={css.found} role="listbox" aria-label={text.people.foundPeople} aria-multiselectable="true">
        {people?.map((user, i) => (
          <button
            key={user.id}
            id={`${list}-${i}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={chosen.includes(user.id)}
            class={i === active ? css.active : css.person}
            onClick={() => toggle(user.id)}
          >
            <Avatar user={user} size="list" presence />
            <span class={css.names}>
              <b>{nameOf(user)}</b>
              <small>@{user.username}</small>
            </span>
            {chosen.includes(user.id) && <Icon of={Check} />}
          </button>
        ))}
      </div>
      <small class={css.none}>{text.people.exactUsername}</small>
    </div>
  );
}
