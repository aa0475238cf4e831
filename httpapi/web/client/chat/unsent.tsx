import { useComputed } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog } from "../parts/dialog";
import { openDialog } from "../parts/open";
import * as css from "../settings/bar.module.css";
import { outbox } from "../state/outbox";
import { text } from "../text";
import { failedFileOf, listedNonces, OutgoingRow } from "./outgoing";

const unsent = () =>
  outbox.value.filter(({ nonce, reason }) => (reason || failedFileOf(nonce)) && !listedNonces.value.includes(nonce));

/** Points to refused messages that no open list shows. Their channel or thread may be gone. */
export function UnsentBar() {
  const count = useComputed(() => unsent().length).value;
  if (count === 0) return null;
  return (
    <div class={`${css.bar} ${css.permanent}`}>
      <p role="status">{text.trouble.unsent(count)}</p>
      <Button size="small" onClick={() => openDialog(UnsentMessages, {})}>
        {text.trouble.showUnsent}
      </Button>
    </div>
  );
}

function UnsentMessages({ onClose }: { onClose: () => void }) {
  const messages = unsent();
  useEffect(() => {
    if (messages.length === 0) onClose();
  });
  return (
    <Dialog title={text.trouble.refused} onClose={onClose} wide>
      <ol>
        {messages.map((message) => (
          <OutgoingRow key={message.nonce} message={message} follows={false} isElsewhere />
        ))}
      </ol>
    </Dialog>
  );
}
