import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Dialog } from "../parts/dialog";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { useDebounced, useLoad } from "../parts/use-load";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import type { User } from "../state/user";
import { text } from "../text";
import { findAuthors } from "./author";
import * as css from "./search.module.css";

interface Props {
  /** If set, the members of this community are offered. */
  communityId?: string;
  onChoose: (user: User) => void;
  onClose: () => void;
}

const maxResults = 8;

/** A dialog in which the user finds a person by a part of the name. */
export function PersonChooser({ communityId, onChoose, onClose }: Props) {
  const [typed, setTyped] = useState("");
  const q = useDebounced(typed.trim(), 120);
  const search = useLoad<User[]>("users", `${communityId} ${q}`, async () =>
    q ? findAuthors(q, communityId, maxResults) : me.value ? [me.value] : [],
  );
  const found = search.value ?? [];
  const choose = (user: User | undefined) => {
    if (!user) return;
    onChoose(user);
    onClose();
  };
  return (
    <Dialog title={text.find.fromWhom} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          choose(found[0]);
        }}
      >
        <TextField
          name="person"
          type="search"
          label={text.find.personName}
          autocomplete="off"
          autofocus
          onInput={(event) => setTyped((event.currentTarget as HTMLInputElement).value)}
        />
      </form>
      <LoadError of={search} />
      <ul class={css.people}>
        {found.map((user) => (
          <li key={user.id}>
            <button type="button" onClick={() => choose(user)}>
              <Avatar user={user} size="small" presence />
              <b>{nameIn(communityId, user)}</b>
              <small>{user.username}</small>
            </button>
          </li>
        ))}
      </ul>
    </Dialog>
  );
}
