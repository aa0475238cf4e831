import { Bell, CalendarCheck, Check, Clock, type IconNode, MapPin, Repeat, Volume2 } from "lucide";
import type { ComponentChildren } from "preact";
import { withDirection } from "../grammar/direction";
import { withLinks } from "../grammar/literal";
import { BotText } from "../markdown/bot-text";
import { render } from "../markdown/render";
import { fileUrl } from "../parts/avatar";
import { Button } from "../parts/button";
import { FormActions } from "../parts/form";
import { Icon } from "../parts/icon";
import { openDialog } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { ShownEvent } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { isOpenEvent } from "../state/event";
import { eventOf, reloadEvent, setInterest, setStatus } from "../state/event-detail";
import { pathOf } from "../state/route";
import { text } from "../text";
import { useIsDue } from "./due";
import * as css from "./event.module.css";
import { InterestedDialog } from "./interested";
import { JoinButton } from "./join-button";
import { mayManageEvent } from "./permission";
import { describeRepeat } from "./repeat";
import { formatDate, formatOccurrence, ownTimeZone, zoneName } from "./time";

/** In CSS pixels. */
const coverWidth = 680;

interface Props {
  event: ShownEvent;
  /** For the event's own page: with the description, and without a link. */
  isFull?: boolean;
  /** Further buttons. */
  children?: ComponentChildren;
}

export function EventCard({ event, isFull, children }: Props) {
  const { name, status, isInterested } = event;
  const path = pathOf.event(event.communityId, event.id);
  const isDue = useIsDue(event);
  const showInterested = () => {
    reloadEvent(event); // so that the count agrees with the list
    openDialog(InterestedDialog, { event });
  };
  return (
    <div class={css.card} role="group" aria-label={name}>
      {event.coverId && <img class={css.cover} src={fileUrl(event.coverId, coverWidth)} alt="" loading="lazy" />}
      {status !== "scheduled" && <b class={css[status]}>{text.event.statuses[status]}</b>}
      {isFull ? (
        <h2 class={css.name} dir="auto">
          {withDirection(name)}
        </h2>
      ) : (
        <a class={css.name} href={path} dir="auto">
          {withDirection(name)}
        </a>
      )}
      <Facts event={event} />
      {isFull && event.description && <BotText source={event.description} />}
      <FormActions>
        {(status === "active" || isDue) && <JoinButton event={event} />}
        {isDue && mayManageEvent(event) && (
          <Button onClick={() => setStatus(event, "active").catch(toastFailure)}>{text.event.start}</Button>
        )}
        {isOpenEvent(event) && (
          <Button
            icon={isInterested ? Check : Bell}
            aria-pressed={isInterested}
            onClick={() => setInterest(event, !isInterested).catch(toastFailure)}
          >
            {text.event.interested}
          </Button>
        )}
        <Button kind="quiet" onClick={showInterested}>
          {text.event.interestedCount(event.interested)}
        </Button>
        {children}
      </FormActions>
    </div>
  );
}

function Facts({ event }: { event: ShownEvent }) {
  const { repeat, start, timeZone } = event.schedule;
  const channel = event.channelId && channelsIn(event.communityId).value?.find(({ id }) => id === event.channelId);
  return (
    <>
      <Fact icon={Clock}>
        <time dateTime={event.current.startsAt}>{formatOccurrence(event.current)}</time>
      </Fact>
      {repeat && (
        <Fact icon={Repeat}>
          {describeRepeat(repeat, start)}
          {/* The organizer's Friday can be the reader's Saturday. */}
          {timeZone !== ownTimeZone() && ` (${zoneName(timeZone)})`}
        </Fact>
      )}
      {repeat?.lastDate && <Fact icon={CalendarCheck}>{text.event.until(formatDate(repeat.lastDate))}</Fact>}
      {channel && (
        <Fact icon={Volume2}>
          <a href={pathOf.channel(channel.communityId, channel.id)}>{channel.name}</a>
        </Fact>
      )}
      {event.location && <Fact icon={MapPin}>{linked(event.location)}</Fact>}
    </>
  );
}

/** A location is plain text, but the address of a map or a meeting should open with a click. */
const linked = (plain: string) => render(withLinks(plain), { spans: [] });

const Fact = ({ icon, children }: { icon: IconNode; children: ComponentChildren }) => (
  <p class={css.fact}>
    <Icon of={icon} />
    <bdi>{children}</bdi>
  </p>
);

/** The card below a message. */
export function LinkedCard({ communityId, eventId }: { communityId: string; eventId: string }) {
  const event = eventOf(communityId, eventId).value;
  return (
    event && (
      <div class={css.linked}>
        <EventCard event={event} />
      </div>
    )
  );
}
