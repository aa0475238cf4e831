import { Calendar } from "lucide";
import { JoinButton } from "../event/join-button";
import { Icon } from "../parts/icon";
import { eventsIn, unreadEventsIn } from "../state/event";
import { pathOf, route } from "../state/route";
import { text } from "../text";
import * as css from "./channels.module.css";

/** More running events would push the channels out of sight. */
const maxRunning = 2;

/** The sidebar's link to the events of a community, and the running ones. */
export function EventRows({ communityId }: { communityId: string }) {
  const events = eventsIn(communityId).value ?? [];
  const running = events.filter(({ status }) => status === "active").slice(-maxRunning);
  const isOpen = "events" in route.value;
  const isUnread = !isOpen && unreadEventsIn(communityId).length > 0;
  return (
    <div>
      <a
        class={`${css.channel} ${isUnread ? css.unread : ""}`}
        href={pathOf.events(communityId)}
        aria-label={isUnread ? `${text.event.events}, ${text.common.unread}` : undefined}
        aria-current={isOpen ? "page" : undefined}
      >
        <Icon of={Calendar} />
        <span class={css.name}>{text.event.events}</span>
        {events.length > 0 && <small>{events.length}</small>}
      </a>
      {running.map((event) => (
        <div key={event.id} class={css.running}>
          <a class={css.name} href={pathOf.event(communityId, event.id)} title={event.name}>
            <small>{text.event.statuses.active}</small>
            <bdi>{event.name}</bdi>
          </a>
          <JoinButton event={event} size="small" />
        </div>
      ))}
    </div>
  );
}
