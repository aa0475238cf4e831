import { SmilePlus } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { AnyEmoji, emojiLabel } from "../emoji/image";
import { alignedLeft } from "../parts/direction";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import type { Action, Message, Reaction } from "../sdk/types";
import { channelOf } from "../state/channel";
import { nameHere } from "../state/nickname";
import { lacks } from "../state/permission";
import { countOf, isMine, toggleReaction } from "../state/reaction";
import { timeoutIn } from "../state/timeout";
import { userOf } from "../state/user";
import { text } from "../text";
import { list, number } from "../text/format";
import { react } from "./message-action";
import * as css from "./reactions.module.css";

/** In direct messages every member may react. */
function mayReact(permission: Action, { channelId }: Message): boolean {
  const channel = channelId && channelOf(channelId);
  return !channel || !(lacks(permission, channel) || channel.archivedAt || timeoutIn(channel.communityId));
}

/** The reactions to a message, and a button that adds one. */
export const Reactions = ({ message }: { message: Message }) => (
  <div class={css.reactions}>
    {message.reactions.map((reaction) => (
      <ReactionButton key={reaction.emoji} message={message} reaction={reaction} />
    ))}
    {mayReact("CREATE_REACTION", message) && (
      <button
        type="button"
        class={css.add}
        aria-label={text.chat.react}
        title={text.chat.react}
        onClick={(event) => react(message, event.currentTarget)}
      >
        <Icon of={SmilePlus} />
      </button>
    )}
  </div>
);

/** An emoji with the number of people who chose it. A click adds or removes the user's reaction. */
function ReactionButton({ message, reaction }: { message: Message; reaction: Reaction }) {
  const [isPointedAt, setIsPointedAt] = useState(false);
  const mayToggle = mayReact(isMine(reaction) ? "DELETE_REACTION" : "CREATE_REACTION", message);
  const show = () => setIsPointedAt(true);
  const hide = () => setIsPointedAt(false);
  return (
    <span class={css.place}>
      <button
        type="button"
        class={isMine(reaction) ? css.mine : css.chip}
        aria-pressed={isMine(reaction)}
        aria-label={`${emojiLabel(reaction.emoji)} ${countOf(reaction)}`}
        aria-disabled={!mayToggle} // not `disabled`, because the names still show on focus
        onClick={() => mayToggle && toggleReaction(message, reaction.emoji).catch(toastFailure)}
        onMouseEnter={show}
        onMouseLeave={hide}
        onFocus={show}
        onBlur={hide}
      >
        <span class={css.emoji}>
          <AnyEmoji emoji={reaction.emoji} />
        </span>
        {number(countOf(reaction))}
      </button>
      {isPointedAt && <NamesTooltip reaction={reaction} />}
    </span>
  );
}

const maxNames = 8;

/** A tooltip with the first people who chose an emoji. Their names load when the tooltip opens. */
function NamesTooltip({ reaction }: { reaction: Reaction }) {
  const names = reaction.userIds.slice(0, maxNames).map((id) => nameHere(userOf(id)) || text.common.somebody);
  const others = countOf(reaction) - names.length;
  const tooltip = useRef<HTMLSpanElement>(null);
  // Not while rendering: a closing menu returns the focus to the reaction, and no popover may open until it has closed.
  useEffect(() => {
    const tip = tooltip.current;
    const button = tip?.parentElement?.getBoundingClientRect();
    if (!tip?.isConnected || !button) return;
    if (!tip.matches(":popover-open")) tip.showPopover();
    tip.style.left = `${alignedLeft(button, tip.offsetWidth)}px`;
    tip.style.top = `${button.top - tip.offsetHeight - 6}px`;
  });
  return (
    <span class={css.who} role="tooltip" popover="manual" ref={tooltip}>
      {list(others > 0 ? [...names, text.chat.others(others)] : names)}
    </span>
  );
}
