import { Avatar } from "../parts/avatar";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import type { Callee } from "./answer";
import * as css from "./callee.module.css";

/** The tile of someone who is being called. */
export function CalleeTile({ id, state }: Callee) {
  const user = userOf(id);
  return (
    <figure class={css.callee} data-state={state}>
      <Avatar user={user ?? { id, avatarUrl: null }} />
      <figcaption aria-live="polite" aria-atomic="true">
        <b>{nameOf(user)}</b> {text.call.callee[state]}
      </figcaption>
    </figure>
  );
}
