import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { usePages } from "../parts/use-pages";
import type { ScheduledEvent } from "../sdk/types";
import { PersonRow } from "../settings/person";
import { eventFields } from "../state/event-detail";
import { text } from "../text";
import { read } from "../wire/connection";

export function InterestedDialog({ event, onClose }: { event: ScheduledEvent; onClose: () => void }) {
  const { source, rows, more } = usePages("members", event.id, async (continuationToken) => {
    const page = await read("scheduledEvent.interested", { ...eventFields(event), continuationToken });
    return { rows: page.users, next: page.continuationToken };
  });
  return (
    <Dialog title={text.event.interestedMembers} onClose={onClose}>
      <LoadError of={source} />
      {rows?.length === 0 && <p>{text.event.noInterest}</p>}
      <Rows>
        {rows?.map(({ id }) => (
          <PersonRow key={id} userId={id} />
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </Dialog>
  );
}
