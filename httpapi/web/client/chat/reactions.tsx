import { SmilePlus } from "lucide";
import { useState } from "preact/hooks";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { countOf, isMine, toggleReaction } from "../state/reaction";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { list, number } from "../text/format";
import type { Message, Reaction } from "../wire/types";
import { react } from "./message-action";
import * as css from "./reactions.module.css";

/** The reactions to a message, and a button that adds one. */
export const Reactions = ({ message }: { message: Message }) => (
  <div class={css.reactions}>
    {message.reactions.map((reaction) => (
      <ReactionButton key={reaction.emoji} message={message} reaction={reaction} />
    ))}
    <button
      type="button"
      class={css.add}
      aria-label={text.chat.react}
      title={text.chat.react}
      onClick={(event) => react(message, event.currentTarget)}
    >
      <Icon of={SmilePlus} />
    </button>
  </div>
);

/** An emoji with the number of people who chose it. A click adds or removes the user's reaction. */
function ReactionButton({ message, reaction }: { message: Message; reaction: Reaction }) {
  const [isPointedAt, setIsPointedAt] = useState(false);
  const show = () => setIsPointedAt(true);
  const hide = () => setIsPointedAt(false);
  return (
    <span class={css.place}>
      <button
        type="button"
        class={isMine(reaction) ? css.mine : css.chip}
        aria-pressed={isMine(reaction)}
        aria-label={`${reaction.emoji} ${countOf(reaction)}`}
        onClick={() => toggleReaction(message, reaction.emoji).catch(toastFailure)}
        onMouseEnter={show}
        onMouseLeave={hide}
        onFocus={show}
        onBlur={hide}
      >
        <span class={css.emoji}>{reaction.emoji}</span>
        {number(countOf(reaction))}
      </button>
      {isPointedAt && <NamesTooltip reaction={reaction} />}
    </span>
  );
}

const maxNames = 8;

/** A tooltip with the first people who chose an emoji. Their names load when the tooltip opens. */
function NamesTooltip({ reaction }: { reaction: Reaction }) {
  const names = reaction.userIds.slice(0, maxNames).map((id) => nameOf(userOf(id)) || text.common.somebody);
  const others = countOf(reaction) - names.length;
  return (
    <span
      class={css.who}
      role="tooltip"
      popover="manual"
      ref={(tip) => {
        if (!tip?.isConnected || tip.matches(":popover-open")) return;
        tip.showPopover();
        const button = tip.parentElement?.getBoundingClientRect();
        if (!button) return;
        tip.style.left = `${Math.max(8, Math.min(button.left, innerWidth - tip.offsetWidth - 8))}px`;
        tip.style.top = `${button.top - tip.offsetHeight - 6}px`;
      }}
    >
      {list(others > 0 ? [...names, text.chat.others(others)] : names)}
    </span>
  );
}
