import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { refocus } from "../parts/kept-focus";
import { onPageKeys } from "../state/key";
import { holdHistory } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import * as css from "./save-bar.module.css";

interface Props {
  /** The number of unsaved changes. The bar is hidden while it is 0. */
  changes: number;
  onUndo: () => void;
  /** Without it, the bar submits the form that it is in. */
  onSave?: () => Promise<unknown>;
}

/** The one way to save a form of settings. The user can't leave the page before, and a dialog asks. */
export function SaveBar({ changes, onUndo, onSave }: Props) {
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  /** Whether the user has tried to leave the page. */
  const [wasHeld, setWasHeld] = useState(false);
  const bar = useRef<HTMLDivElement>(null);
  const hasChanges = changes > 0;
  const save = async () => {
    if (busy || !onSave) return;
    setBusy(true);
    setError("");
    await onSave().catch((reason) => setError(explain(reason)));
    setBusy(false);
  };
  useEffect(() => {
    setWasHeld(false);
    return hasChanges ? () => refocus(document.querySelector("dialog[open]") ? "dialog[open]" : "main") : undefined;
  }, [hasChanges]);
  useEffect(() => setError(""), [changes]);
  // A layout effect, so that a click right after a change does not drop it.
  useLayoutEffect(() => {
    if (!hasChanges || busy) return;
    const holdBack = (event: Event) => {
      event.preventDefault();
      event.stopPropagation();
      setWasHeld(true);
    };
    const save = () => bar.current?.querySelector<HTMLElement>("button:last-child")?.click();
    const releaseKeys = onPageKeys({ Escape: holdBack, "Ctrl+S": save }, { capture: true });
    // These lead to another page or another role, which would drop the changes.
    const handleClick = (event: MouseEvent) =>
      (event.target as Element).closest("nav, a:not([target], [download]), [data-leaves]") && holdBack(event);
    const releaseHistory = holdHistory(() => setWasHeld(true));
    // The browser asks the user before it closes or reloads the page.
    const handleUnload = (event: BeforeUnloadEvent) => event.preventDefault();
    addEventListener("click", handleClick, { capture: true });
    addEventListener("beforeunload", handleUnload);
    return () => {
      releaseKeys();
      removeEventListener("click", handleClick, { capture: true });
      releaseHistory();
      removeEventListener("beforeunload", handleUnload);
    };
  }, [hasChanges, busy]);
  if (!hasChanges) return null;
  return (
    <div class={`${css.bar} ${wasHeld ? css.held : ""}`} ref={bar} role="status" data-unsaved>
      {error ? (
        <span class={css.error}>{error}</span>
      ) : (
        <b>{wasHeld ? text.form.saveFirst : text.form.changes(changes)}</b>
      )}
      <Button kind="quiet" onClick={onUndo}>
        {text.form.undo}
      </Button>
      <Button kind="primary" type={onSave ? "button" : "submit"} disabled={busy} onClick={save}>
        {text.common.save}
      </Button>
    </div>
  );
}
