import { useMemo } from "preact/hooks";
import { loadCode } from "../parts/code";
import type { Message } from "../sdk/types";
import { communityOf } from "../state/community";
import { eventsIn } from "../state/event";
import { ownSpans } from "../state/extra";
import { loadable } from "../state/loader";
import { linkedEvents } from "./linked";

const card = loadable({ subject: "events", load: async () => (await loadCode(() => import("./card"))).LinkedCard });

/** The cards of the open events that a message links to. A link to anything else causes no request. */
export function EventLinks({ message }: { message: Message }) {
  const links = useMemo(() => (message.extra?.noPreviews ? [] : linkedEvents(ownSpans(message))), [message]);
  return links.map((link) => {
    const isOpen =
      communityOf(link.communityId) && eventsIn(link.communityId).value?.some(({ id }) => id === link.eventId);
    const Card = isOpen && card.value;
    return Card && <Card key={link.eventId} {...link} />;
  });
}
