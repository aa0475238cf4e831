import { CalendarClock, CalendarX, Ellipsis, Undo2 } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { Menu, MenuItem } from "../parts/menu";
import { type MenuProps, openDialog, openMenu } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import type { Occurrence, SetOccurrence, ShownEvent } from "../sdk/types";
import { eventFields } from "../state/event-detail";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { explainPeriod, PeriodFields } from "./period-fields";
import { mayManageEvent } from "./permission";
import { formatOccurrence, localTimeOf, zoneName } from "./time";

/** The next dates of a repeating event. */
export const Dates = ({ event }: { event: ShownEvent }) =>
  event.upcoming && (
    <section class={page.section}>
      <h3>{text.event.dates}</h3>
      <Rows>
        {event.upcoming.map((date) => (
          <DateRow key={date.originalStart} event={event} date={date} />
        ))}
      </Rows>
    </section>
  );

interface Props {
  event: ShownEvent;
  date: Occurrence;
}

function DateRow({ event, date }: Props) {
  const time = formatOccurrence(date);
  const moved = date.startsAt !== date.originalStart && text.event.movedFrom(moment(date.originalStart));
  return (
    <Row title={date.isCanceled ? <s>{time}</s> : time} hint={date.isCanceled ? text.event.skipped : moved}>
      {mayManageEvent(event) && (
        <IconButton
          icon={Ellipsis}
          label={text.event.changeDate(time)}
          aria-haspopup="menu"
          onClick={({ currentTarget }) => openMenu(DateMenu, currentTarget, { event, date })}
        />
      )}
    </Row>
  );
}

const setDate = ({ event, date }: Props, change: Partial<SetOccurrence>) =>
  command("scheduledEvent.setOccurrence", { ...eventFields(event), originalStart: date.originalStart, ...change });

function DateMenu({ anchor, onClose, ...props }: Props & MenuProps) {
  const { event, date } = props;
  const skip = () => setDate(props, { isCanceled: true });
  const isOnlyDate =
    event.status === "scheduled" && event.upcoming?.every((other) => other === date || other.isCanceled);
  const confirmCancel = () => openConfirm({ ...text.event.cancel, cancelLabel: text.event.keep, action: skip });
  return (
    <Menu label={formatOccurrence(date)} titled anchor={anchor} onClose={onClose}>
      <MenuItem icon={CalendarClock} onClick={() => openDialog(MoveDate, props)}>
        {text.event.moveDate}
      </MenuItem>
      {!date.isCanceled && (
        <MenuItem icon={CalendarX} onClick={isOnlyDate ? confirmCancel : () => skip().catch(toastFailure)}>
          {text.event.skipDate}
        </MenuItem>
      )}
      {event.exceptions?.some(({ originalStart }) => originalStart === date.originalStart) && (
        <MenuItem icon={Undo2} onClick={() => setDate(props, {}).catch(toastFailure)}>
          {text.event.restoreDate}
        </MenuItem>
      )}
    </Menu>
  );
}

function MoveDate({ event, date, onClose }: Props & { onClose: () => void }) {
  const { timeZone } = event.schedule;
  const [period, setPeriod] = useState({
    start: localTimeOf(date.startsAt, timeZone),
    end: date.endsAt ? localTimeOf(date.endsAt, timeZone) : "",
  });
  return (
    <Dialog title={text.event.moveDate} onClose={onClose}>
      <Form submit={() => setDate({ event, date }, period).then(onClose)} explainFields={explainPeriod}>
        {({ errors, busy }) => (
          <>
            <p class={page.lead}>{text.event.zoneNamed(zoneName(timeZone))}</p>
            <PeriodFields period={period} needsEnd={!!event.schedule.end} errors={errors} onChange={setPeriod} />
            <SubmitActions label={text.event.moveDate} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
