import { useState } from "preact/hooks";
import { excerpt } from "../markdown/excerpt";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { SelectField } from "../parts/select";
import { toast } from "../parts/toast";
import { nameIn } from "../state/nickname";
import { userOf } from "../state/user";
import { text } from "../text";
import { reportTexts } from "../text/reports";
import { command } from "../wire/connection";
import type { Complaint, Message } from "../wire/types";
import * as page from "./page.module.css";
import * as css from "./reports.module.css";

type Category = Complaint["category"];

interface Props {
  about: { message: Message } | { userId: string };
  communityId?: string;
  onClose: () => void;
}

const categories = Object.entries(reportTexts.categories).map(([value, name]) => ({ value: value as Category, name }));

/** The dialog in which anyone reports a message or a user. */
export default function ReportDialog({ about, communityId, onClose }: Props) {
  const [category, setCategory] = useState<Category>("spam");
  const isMessage = "message" in about;
  const submit = async ({ comment }: Values) => {
    if (isMessage) await command("report.message", { messageId: about.message.id, category, comment });
    else await command("report.user", { userId: about.userId, communityId, category, comment });
    toast(reportTexts.sent);
    onClose();
  };
  const title = isMessage ? text.chat.report : reportTexts.reportUser(nameIn(communityId, userOf(about.userId)));
  const quote = isMessage && excerpt(about.message.spans, communityId);
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            {quote && <blockquote class={`${css.copy} ${css.oneLine}`}>{quote}</blockquote>}
            <SelectField
              label={reportTexts.category}
              options={categories}
              value={category}
              onChange={setCategory}
              autofocus
            />
            <TextArea name="comment" label={reportTexts.comment} rows={3} maxLength={1000} error={errors.comment} />
            <p class={page.note}>
              {communityId ? reportTexts.toModerators : reportTexts.toAdmins} {reportTexts.staysHidden}
            </p>
            <SubmitActions label={reportTexts.send} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
