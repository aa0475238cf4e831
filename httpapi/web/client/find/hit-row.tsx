import { ArrowRight, MessagesSquare, Users } from "lucide";
import { useEffect, useRef } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Badge } from "../parts/badge";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import { Tile } from "../parts/tile";
import { unseenRepliesTo } from "../state/notification";
import { keyNamesOf } from "../state/shortcut";
import { unreadOf } from "../state/unread";
import { text } from "../text";
import type { Hit } from "./candidate";
import * as css from "./palette.module.css";

interface Props {
  id: string;
  hit: Hit;
  /** Whether Enter chooses this entry. */
  isActive: boolean;
  onClick: () => void;
}

/** An entry of the quick switcher. */
export function HitRow({ id, hit, isActive, onClick }: Props) {
  const row = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isActive) row.current?.scrollIntoView({ block: "nearest" });
  }, [isActive]);
  const mentions = unreadOf(hit.key).mentions + unseenRepliesTo(hit.key);
  const keys = hit.target.kind === "action" && hit.target.action.keys;
  const username = hit.target.kind === "person" && hit.detail !== hit.name && hit.detail;
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard chooses it from the field
    <div ref={row} id={id} class={css.hit} role="option" tabIndex={-1} aria-selected={isActive} onClick={onClick}>
      <HitIcon of={hit} />
      <span class={css.name}>
        {hit.mark ? (
          <>
            {hit.name.slice(0, hit.mark.from)}
            <mark>{hit.name.slice(hit.mark.from, hit.mark.to)}</mark>
            {hit.name.slice(hit.mark.to)}
          </>
        ) : (
          hit.name
        )}
        {username && <small> ({username})</small>}
      </span>
      {hit.target.kind !== "person" && hit.detail && (
        <small class={hit.target.kind === "action" ? css.place : css.detail}>{hit.detail}</small>
      )}
      <Badge count={mentions} label={text.chat.mentions(mentions)} />
      {keys && (
        <span class={css.keys}>
          {keyNamesOf(keys).map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}
        </span>
      )}
    </div>
  );
}

function HitIcon({ of: { target } }: { of: Hit }) {
  switch (target.kind) {
    case "channel":
      return <Icon of={channelIcon(target.channel)} />;
    case "community":
      return <Tile community={target.community} size="small" />;
    case "person":
      return <Avatar user={target.user} size="tiny" presence />;
    case "thread":
      return <Icon of={MessagesSquare} />;
    case "group":
      return <Icon of={Users} />;
    case "action":
      return <Icon of={target.action.icon ?? ArrowRight} />;
  }
}
