import { useState } from "preact/hooks";
import { excerpt } from "../markdown/excerpt";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { toast } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { maxReportComment } from "../sdk/limits";
import type { Complaint, Message } from "../sdk/types";
import { ownSpans, shownSpans } from "../state/extra";
import { nameIn } from "../state/nickname";
import { threadNamer } from "../state/thread-name";
import { userOf } from "../state/user";
import { text } from "../text";
import { command, read } from "../wire/connection";
import * as css from "./reports.module.css";

type Category = Complaint["category"];

interface Props {
  about: { message: Message; threadName?: boolean } | { userId: string };
  communityId?: string;
  onClose: () => void;
}

const categories = Object.entries(text.report.categories).map(([value, name]) => ({ value: value as Category, name }));

function recipients(category: Category, communityId?: string, sharedWith?: string) {
  if (communityId) return category === "illegal" ? text.quarantine.toBoth : text.report.toModerators;
  return sharedWith ? text.quarantine.toAdminsAndModerators(sharedWith) : text.report.toAdmins;
}

/** The dialog in which anyone reports a message, the name of its thread, or a user. */
export function ReportDialog({ about, communityId, onClose }: Props) {
  const [category, setCategory] = useState<Category>("spam");
  const isMessage = "message" in about;
  const [part, setPart] = useState<"message" | "name">(isMessage && about.threadName ? "name" : "message");
  const threadName = part === "name";
  const name = isMessage && about.message.extra?.thread?.name;
  const hasTwoAuthors = isMessage && name && threadNamer(about.message) !== about.message.authorId;
  const accused = isMessage ? (threadName ? threadNamer(about.message) : about.message.authorId) : about.userId;
  const shared = useLoad("communities", accused ?? "", async () =>
    accused && !communityId ? read("report.sharedCommunities", { userId: accused }) : [],
  );
  const [sharedId, setSharedId] = useState("");
  const sharedWith = shared.value?.find(({ id }) => id === sharedId);
  const submit = async ({ comment }: Values) => {
    const complaint = { category, comment, sharedCommunityId: sharedWith?.id };
    if (isMessage) await command("report.message", { messageId: about.message.id, threadName, ...complaint });
    else await command("report.user", { userId: about.userId, communityId, ...complaint });
    toast(text.report.sent);
    onClose();
  };
  const title = isMessage
    ? threadName
      ? text.report.reportName
      : text.chat.report
    : text.report.reportUser(nameIn(communityId, userOf(about.userId)));
  const quote =
    isMessage &&
    (threadName ? name : excerpt(hasTwoAuthors ? ownSpans(about.message) : shownSpans(about.message), communityId));
  return (
    <Dialog title={title} onClose={onClose}>
      <Form submit={submit}>
        {({ errors, busy }) => (
          <>
            {hasTwoAuthors && !about.threadName && (
              <SelectField
                label={text.report.part}
                options={[
                  { value: "message", name: text.report.theMessage },
                  { value: "name", name: text.report.theName(name) },
                ]}
                value={part}
                onChange={setPart}
              />
            )}
            {quote && <blockquote class={`${css.copy} ${css.oneLine}`}>{quote}</blockquote>}
            <SelectField
              label={text.report.category}
              options={categories}
              value={category}
              onChange={setCategory}
              autofocus
            />
            <TextArea
              name="comment"
              label={text.report.comment}
              rows={3}
              maxLength={maxReportComment}
              error={errors.comment}
            />
            <LoadError of={shared} />
            {!!shared.value?.length && (
              <SelectField
                label={text.quarantine.share}
                options={[
                  { value: "", name: text.quarantine.shareWithNone },
                  ...shared.value.map(({ id, name }) => ({ value: id, name })),
                ]}
                value={sharedId}
                onChange={setSharedId}
              />
            )}
            <p class={page.note} aria-live="polite">
              {recipients(category, communityId, sharedWith?.name)} {text.report.staysHidden}
            </p>
            <SubmitActions label={text.report.send} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
