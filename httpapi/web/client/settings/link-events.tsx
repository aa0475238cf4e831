import { ShieldAlert, X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import type { LinkEvent } from "../sdk/types";
import { dismissLinkNews, linkEventsSeenUntil } from "../state/link-event";
import type { Loadable } from "../state/resource";
import { go } from "../state/route";
import { text } from "../text";
import { moment } from "../text/format";
import * as css from "./bar.module.css";
import { Heading } from "./heading";

const describe = ({ type, creatorUsername, fromCommandLine }: LinkEvent) =>
  fromCommandLine
    ? text.account.operatorLinkEvent[type]
    : text.account.linkEvent[type](creatorUsername ? `@${creatorUsername}` : text.chat.deletedUser);

/** Tells the user that a link for the account was created or used. */
export function LinkNewsBar() {
  const { value: events, failure } = useRead("linkEvents", "account.linkEvents", {});
  const news = events?.filter(({ createdAt }) => Date.parse(createdAt) > linkEventsSeenUntil.value) ?? [];
  const [newest] = news;
  if (!newest && !failure) return null;
  const others = news.length - 1;
  return (
    <div class={css.bar}>
      <Icon of={ShieldAlert} />
      <p role="status">
        {newest ? describe(newest) : text.account.linkNews} {others > 0 && text.account.moreLinkEvents(others)}
      </p>
      <Button size="small" onClick={() => go("/settings/security")}>
        {text.account.reviewLinks}
      </Button>
      <IconButton icon={X} label={text.account.dismissLinkNews} onClick={dismissLinkNews} />
    </div>
  );
}

/** The history of the links for the user's own account. */
export const OwnLinkEvents = () => (
  <LinkEvents events={useRead("linkEvents", "account.linkEvents", {})} note={text.account.linkEventsNote} />
);

/** The same for any account. Only owners can read it. */
export const LinkEventsOf = ({ user }: { user: string }) => (
  <LinkEvents events={useRead("linkEvents", "account.linkEventsOf", { id: user })} />
);

function LinkEvents({ events, note }: { events: Loadable<LinkEvent[]>; note?: string }) {
  const answer = events.value;
  if (!answer?.length && !events.failure) return null;
  return (
    <>
      <Heading note={note}>{text.account.linkEvents}</Heading>
      <LoadError of={events} />
      {answer && (
        <Rows>
          {answer.map((event) => (
            <Row
              key={event.id}
              title={describe(event)}
              hint={[moment(event.createdAt), event.network].filter(Boolean).join(" · ")}
            />
          ))}
        </Rows>
      )}
    </>
  );
}
