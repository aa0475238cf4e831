import { formatDays } from "../parts/period";
import { useRead } from "../parts/use-load";
import { text } from "../text";

/** Says whether a deletion can be undone, and where. */
export function UndoNote({ by }: { by: keyof typeof text.trash.undo }) {
  const days = useRead("settings", "trash.settings", {}).value?.days;
  if (days === undefined) return null;
  return <>{days === 0 ? text.trash.permanent : text.trash.undo[by](formatDays(days))}</>;
}

/** Completes the confirmation of a removal that goes to a community's trash. */
export const withUndoNote = (note: string) => (
  <>
    {note} <UndoNote by="staff" />
  </>
);
