import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { toast, toastFailure } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { isBlocked } from "../state/block";
import { befriend, relationTo } from "../state/friend";
import { me } from "../state/me";
import { keepUsers, nameOf, type User } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { read } from "../wire/connection";
import * as css from "./add-friend.module.css";
import { useFoundPeople } from "./found";
import { PersonRow } from "./person";

const maxSuggestions = 5;

/** The form that sends a friend request, by the exact name of a person or by choosing one of the suggestions. */
export function AddFriend() {
  const [name, setName] = useState("");
  const [error, setError] = useState("");
  const sendRequest = async (user: User) => {
    await befriend(user.id);
    setName("");
    toast(relationTo(user.id) === "friends" ? text.people.areFriends : text.people.requestSent(nameOf(user)));
  };
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const username = name.trim().replace(/^@/, "");
    try {
      const user = await read("user.byName", { name: username.toLowerCase() });
      keepUsers([user]);
      const refusal = refusalOf(user);
      if (refusal) setError(refusal);
      else await sendRequest(user);
    } catch (reason) {
      const { status } = reason as Failure;
      if (status === 404) setError(text.people.noSuchName(username));
      else setError(status === 403 ? text.people.noRequests(username) : explain(reason));
    }
  };
  return (
    <form class={css.form} onSubmit={submit}>
      <TextField
        name="friend"
        label={text.people.addByName}
        hint={text.people.youAre(me.value?.username ?? "")}
        error={error}
        value={name}
        required
        autocomplete="off"
        placeholder={text.people.findPeople}
        onInput={(event) => {
          setName((event.currentTarget as HTMLInputElement).value);
          setError("");
        }}
      />
      <Button type="submit" kind="primary" disabled={!name.trim()}>
        {text.people.sendRequest}
      </Button>
      {name.trim() && <Suggestions part={name} onChoose={(user) => sendRequest(user).catch(toastFailure)} />}
    </form>
  );
}

/** Why the user can't send a friend request to a person; undefined if he can. */
function refusalOf(user: User): string | undefined {
  if (user.id === me.value?.id) return text.people.thatIsYou;
  if (isBlocked(user.id)) return text.people.youBlocked(nameOf(user));
  const known = { friends: text.people.areFriends, sent: text.people.requestSent(nameOf(user)) };
  return known[relationTo(user.id) as keyof typeof known];
}

/** People whose names contain the typed text. */
function Suggestions({ part, onChoose }: { part: string; onChoose: (user: User) => void }) {
  const people = useFoundPeople(part.trim().replace(/^@/, "")).found?.filter(
    ({ id }) => relationTo(id) === "none" && !isBlocked(id),
  );
  if (!people?.length) return null;
  return (
    <ul class={css.found} aria-label={text.people.foundPeople}>
      {people.slice(0, maxSuggestions).map((user) => (
        <PersonRow key={user.id} user={user} note={`@${user.username}`}>
          <Button size="small" onClick={() => onChoose(user)}>
            {text.people.ask}
          </Button>
        </PersonRow>
      ))}
    </ul>
  );
}
