import { ArrowLeft, Calendar, Link, Plus, Rss } from "lucide";
import { useEffect, useMemo } from "preact/hooks";
import { Nest } from "../parts/bird";
import { Button, IconButton } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { FormActions } from "../parts/form";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { focusNewScreen } from "../parts/page-focus";
import * as frame from "../people/friends.module.css";
import type { ScheduledEvent } from "../sdk/types";
import { isOpenEvent } from "../state/event";
import { eventListOf, eventOf } from "../state/event-detail";
import { nameHere } from "../state/nickname";
import { isRefusal } from "../state/resource";
import { go, pathOf } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import { EventCard } from "./card";
import { Dates } from "./dates";
import { EditEvent } from "./edit";
import { FeedDialog } from "./feed";
import { ManageButton } from "./manage";
import { mayCreateEvents } from "./permission";
import { useMarkSeen } from "./seen";

/** The page with the events of a community, or with one of them. */
export function Events({ communityId, openId }: { communityId: string; openId?: string }) {
  useEffect(focusNewScreen, [openId]);
  useMarkSeen(communityId, openId);
  return (
    <>
      <header class={frame.head}>
        <Icon of={Calendar} />
        <h1>{text.event.events}</h1>
      </header>
      <div key={openId ?? communityId} class={frame.page}>
        <div class={`${frame.inside} ${page.form}`}>
          <FormActions>
            {openId && (
              <Button icon={ArrowLeft} onClick={() => go(pathOf.events(communityId))}>
                {text.event.all}
              </Button>
            )}
            {!openId && mayCreateEvents(communityId) && (
              <Button kind="primary" icon={Plus} onClick={() => openDialog(EditEvent, { communityId })}>
                {text.event.create}
              </Button>
            )}
            <Button icon={Rss} onClick={() => openDialog(FeedDialog, {})}>
              {text.event.feed}
            </Button>
          </FormActions>
          {openId ? <Details communityId={communityId} eventId={openId} /> : <List communityId={communityId} />}
        </div>
      </div>
    </>
  );
}

function List({ communityId }: { communityId: string }) {
  const list = eventListOf(communityId);
  const events = list.value;
  if (!events) return <LoadError of={list} />;
  if (events.length === 0) return <Empty title={text.event.none} note={text.event.noneNote} />;
  return events.map((event) => (
    <EventCard key={event.id} event={event}>
      <Tools event={event} />
    </EventCard>
  ));
}

function Details({ communityId, eventId }: { communityId: string; eventId: string }) {
  const source = eventOf(communityId, eventId);
  useMemo(() => source.invalidate(), [source]); // a card doesn't keep the dates and the count up to date
  const { value: event, failure } = source;
  if (event === null || (failure && (isRefusal(failure) || failure.status === 400)))
    return <Empty title={text.event.unavailable} note={text.event.unavailableNote} />;
  if (!event) return <LoadError of={source} />;
  const creator = event.creatorId && nameHere(userOf(event.creatorId));
  return (
    <>
      <EventCard event={event} isFull>
        <Tools event={event} />
      </EventCard>
      {creator && <p class={page.note}>{text.event.createdBy(creator)}</p>}
      {event.schedule.repeat && isOpenEvent(event) && <Dates event={event} />}
    </>
  );
}

function Tools({ event }: { event: ScheduledEvent }) {
  const link = location.origin + pathOf.event(event.communityId, event.id);
  return (
    <>
      <IconButton icon={Link} label={text.event.copyLink} onClick={() => copyAndConfirm(link)} />
      <ManageButton event={event} />
    </>
  );
}

const Empty = ({ title, note }: { title: string; note: string }) => (
  <div class={frame.empty}>
    <Nest />
    <h2>{title}</h2>
    <p>{note}</p>
  </div>
);
