import { useState } from "preact/hooks";
import { Choice } from "../parts/choice";
import type { Report } from "../sdk/types";
import { text } from "../text";
import { TextDialog } from "./text-dialog";

export type Decision = Exclude<Report["status"], "open">;

interface Props {
  close: (status: Decision, reply: string) => Promise<unknown>;
  /** Whether the entry is an appeal or inquiry. */
  isWritten: boolean;
  onClose: () => void;
}

/** The dialog that closes an entry with a reply. */
export function ReplyDialog({ close, isWritten, onClose }: Props) {
  const [status, setStatus] = useState<Decision>("resolved");
  const options = (["resolved", "dismissed"] as const).map((value) => ({ value, name: text.report.statuses[value] }));
  return (
    <TextDialog
      title={text.staffMessage.reply}
      note={isWritten ? text.staffMessage.replyToWriter : text.staffMessage.replyToReporters}
      button={text.staffMessage.reply}
      sent={text.staffMessage.replySent}
      send={(reply) => close(status, reply)}
      onClose={onClose}
    >
      <Choice label={text.report.status} options={options} value={status} onChange={setStatus} />
    </TextDialog>
  );
}
