import type { ComponentChildren } from "preact";
import { useEffect, useErrorBoundary } from "preact/hooks";
import { text } from "../text";
import { ErrorNote } from "./load-error";
import { toast } from "./toast";

interface Props {
  children: ComponentChildren;
  /** After an error, the children get another chance when this changes. */
  resetOn?: unknown;
}

/** Replaces children that throw by a note with a retry, so that the rest of the page keeps working. */
export function Boundary({ children, resetOn }: Props) {
  const retry = useCatch(resetOn);
  return retry ? <ErrorNote message={text.loading.broken} onRetry={retry} /> : children;
}

/** The same for a row of a list of messages. With the id, a moderator can still use the message's menu. */
export function MessageBoundary({ children, resetOn, id }: Props & { id?: string }) {
  const retry = useCatch(resetOn);
  if (!retry) return children;
  return (
    <li data-message={id} tabIndex={-1}>
      <ErrorNote message={text.loading.brokenMessage} onRetry={retry} />
    </li>
  );
}

/** The same for a message that is quoted in one line, where there is no room for a button. */
export function ExcerptBoundary({ children, resetOn }: Props) {
  return useCatch(resetOn) ? text.loading.brokenMessage : children;
}

/** The same for what has no place in the layout, such as a dialog or a popover. It disappears with a toast. */
export function OverlayBoundary({ children, resetOn, onClose }: Props & { onClose?: () => void }) {
  const isBroken = !!useCatch(resetOn);
  useEffect(() => {
    if (!isBroken) return;
    toast(text.loading.broken, "error");
    onClose?.();
  }, [isBroken]);
  return isBroken ? null : children;
}

/** Catches and reports errors of the children. After one, it returns a function that renders them again. */
function useCatch(resetOn: unknown): (() => void) | undefined {
  const [error, reset] = useErrorBoundary((thrown) => reportError(thrown));
  useEffect(() => reset, [resetOn]);
  return error === undefined ? undefined : reset;
}
