import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import * as page from "../parts/page.module.css";
import { text } from "../text";
import { Dialog, SubmitActions } from "./dialog";
import { Form } from "./form";
import { refocus } from "./kept-focus";
import { toast } from "./toast";

/** Does the work, and yields how many members it has handled each time. It returns the number of those it has changed. */
export type BulkWork = AsyncGenerator<number, number>;

interface Props {
  title: string;
  button: string;
  kind?: "danger";
  total: number;
  /** Undefined while the form is incomplete. */
  work?: () => BulkWork;
  /** Shows the result. */
  announce?: (message: string) => void;
  onDone: () => void;
  onClose: () => void;
  children: ComponentChildren;
}

/** The dialog of a change to many members. It shows the progress, and closing it stops the work. */
export function BulkDialog({ title, button, kind, total, work, announce = toast, onDone, onClose, children }: Props) {
  const [handled, setHandled] = useState<number>();
  const status = useRef<HTMLParagraphElement>(null);
  const submit = async () => {
    if (!work) return;
    const steps = work();
    let [step, sum] = [await steps.next(), 0];
    for (; !step.done && status.current; step = await steps.next()) {
      sum += step.value;
      setHandled(sum);
    }
    onClose();
    onDone();
    refocus("main");
    announce(step.done ? text.member.changed({ count: step.value, total }) : text.member.stopped);
  };
  return (
    <Dialog title={title} sticky onClose={onClose}>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            {!busy && children}
            <p ref={status} class={page.lead} role="status" hidden={handled === undefined}>
              {text.member.progress({ count: handled ?? 0, total })}
            </p>
            <SubmitActions label={button} kind={kind} disabled={busy || !work} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
