import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { Form, type Values } from "../parts/form";
import * as page from "../parts/page.module.css";
import { toast } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { maxReportComment } from "../sdk/limits";
import { text } from "../text";

interface Props {
  title: string;
  /** Who will read the text. */
  note: string;
  button: string;
  /** The toast after sending. */
  sent?: string;
  send: (text: string) => Promise<unknown>;
  /** The text is a reply that may be left out. */
  isOptional?: boolean;
  onClose: () => void;
}

const explainFields = ({ errorCode }: Failure): Values =>
  errorCode === "NO_REVIEWER" ? { text: text.staffMessage.noReader } : {};

/** The dialog in which a member writes to staff, or staff reply. */
export function TextDialog({ title, note, button, sent, send, isOptional, onClose }: Props) {
  const submit = async (values: Values) => {
    await send(values.text ?? "");
    if (sent) toast(sent);
    onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit} explainFields={explainFields}>
        {({ errors, values, busy }) => (
          <>
            <TextArea
              name="text"
              label={isOptional ? text.staffMessage.optionalReply : text.staffMessage.message}
              rows={4}
              maxLength={maxReportComment}
              error={errors.text}
              autofocus
            />
            <p class={page.note}>{note}</p>
            <SubmitActions label={button} disabled={busy || !(isOptional || values.text?.trim())} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
