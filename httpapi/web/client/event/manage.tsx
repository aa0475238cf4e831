import { CalendarX, Ellipsis, Pencil, Play, Square, Trash2 } from "lucide";
import { IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Menu, MenuItem } from "../parts/menu";
import { type MenuProps, openDialog, openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { ScheduledEvent } from "../sdk/types";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { isOpenEvent } from "../state/event";
import { eventFields, setStatus } from "../state/event-detail";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { command } from "../wire/connection";
import { EditEvent } from "./edit";
import { mayManageEvent } from "./permission";

export const ManageButton = ({ event }: { event: ScheduledEvent }) =>
  mayManageEvent(event) && (
    <IconButton
      icon={Ellipsis}
      label={text.event.manage}
      aria-haspopup="menu"
      onClick={({ currentTarget }) => openMenu(ManageMenu, currentTarget, { event })}
    />
  );

function ManageMenu({ event, ...menu }: MenuProps & { event: ScheduledEvent }) {
  const { communityId, status } = event;
  const confirmEnd = () => {
    const note = event.schedule.repeat ? text.event.endRepeatingNote : text.event.end.note;
    openConfirm({ ...text.event.end, note, action: () => setStatus(event, "completed") });
  };
  const confirmCancel = () =>
    openConfirm({ ...text.event.cancel, cancelLabel: text.event.keep, action: () => setStatus(event, "canceled") });
  const remove = async () => {
    await command("scheduledEvent.delete", eventFields(event));
    offerUndo(communityId, event.id);
    go(pathOf.events(communityId), { replace: true });
  };
  const confirmDelete = () =>
    openConfirm({ ...text.event.delete, note: withUndoNote(text.event.delete.note), action: remove });
  return (
    <Menu label={event.name} titled {...menu}>
      {isOpenEvent(event) && (
        <MenuItem icon={Pencil} onClick={() => openDialog(EditEvent, { communityId, event })}>
          {text.event.edit}
        </MenuItem>
      )}
      {status === "scheduled" && (
        <>
          <MenuItem icon={Play} onClick={() => setStatus(event, "active").catch(toastFailure)}>
            {text.event.start}
          </MenuItem>
          <MenuItem icon={CalendarX} danger onClick={confirmCancel}>
            {text.event.cancel.button}
          </MenuItem>
        </>
      )}
      {status === "active" && (
        <MenuItem icon={Square} onClick={confirmEnd}>
          {text.event.end.button}
        </MenuItem>
      )}
      <MenuItem icon={Trash2} danger onClick={confirmDelete}>
        {text.event.delete.button}
      </MenuItem>
    </Menu>
  );
}
