import { me } from "../state/me";
import { knownNameHere } from "../state/nickname";
import { typingIn } from "../state/typing";
import { userOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./typing.module.css";

const maxNames = 3;

/** The line that says who is typing in a conversation, or in the thread below a message. */
export function Typing({ id }: { id: string }) {
  const users = typingIn(id).filter((user) => user !== me.value?.id);
  const names = users.slice(0, maxNames).map((user) => knownNameHere(userOf(user)));
  return (
    <p class={css.typing}>
      {users.length > 0 && (
        <>
          <span class={css.dots} aria-hidden="true">
            <i />
            <i />
            <i />
          </span>
          {users.length > maxNames
            ? text.chat.manyTyping
            : text.chat.typing({ names: list(names), count: users.length })}
        </>
      )}
    </p>
  );
}
