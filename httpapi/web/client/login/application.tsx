import { useEffect } from "preact/hooks";
import { PushSwitch } from "../notice/push-switch";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextArea } from "../parts/field";
import { Form, type Values } from "../parts/form";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { maxApplicationAnswer } from "../sdk/limits";
import type { ApplicationForm, OwnApplication } from "../sdk/types";
import { text } from "../text";
import { date, moment } from "../text/format";
import { command, on } from "../wire/connection";
import * as css from "./application.module.css";

/** The user's applications, and the forms of an invite. Without a code, it's the invite of an applicant's registration. */
export function useOwnApplications(code = "") {
  const own = useRead("communities", "application.mine", { code });
  useEffect(() => on("staffMessageUpdated", () => own.invalidate()), [own]);
  return own;
}

interface Props {
  application?: OwnApplication;
  form?: ApplicationForm;
  reload: () => Promise<unknown>;
}

/** Where the user stands with one community, and its form if they can apply now. */
export function Application({ application, form, reload }: Props) {
  const { outcome, retryAt } = application?.application ?? {};
  const mustWait = !!application && (!outcome || (!!retryAt && Date.parse(retryAt) > Date.now()));
  return (
    <>
      {application && !(outcome === "approved" && form) && <Status {...application} />}
      {mustWait && retryAt && form?.required !== false && (
        <p class={page.note}>{text.application.retryAt(moment(retryAt))}</p>
      )}
      {form && (!mustWait || !form.required) && <Questions form={form} reload={reload} />}
      {application && !outcome && (
        <>
          <Rows>
            <PushSwitch />
          </Rows>
          <Button onClick={() => confirmWithdrawal(application, reload)}>{text.application.withdraw}</Button>
        </>
      )}
    </>
  );
}

const Status = ({ application: { outcome, reason, expiresAt } }: OwnApplication) => (
  <div class={css.status} role="status">
    <b>{text.application.statuses[outcome ?? "open"]}</b>
    {!outcome && <p class={page.lead}>{text.application.openNote(date(expiresAt))}</p>}
    {reason && (
      <blockquote class={`${page.quote} ${css.reason}`} dir="auto">
        {reason}
      </blockquote>
    )}
  </div>
);

function Questions({ form, reload }: { form: ApplicationForm; reload: Props["reload"] }) {
  const { communityId, communityName, code, required, questions } = form;
  const submit = (values: Values) => {
    const answers = questions.map((question, index) => ({ question, answer: values[`answer${index}`] ?? "" }));
    const request = required
      ? command("application.submit", { communityId, code, answers })
      : command("invite.accept", { code });
    return request.finally(reload); // a refusal may be about new questions
  };
  return (
    <Form submit={submit}>
      {({ errors, busy }) => (
        <>
          <p class={page.lead}>{required ? text.application.formLead : text.application.notRequired}</p>
          {questions.map((question, index) => (
            <TextArea
              key={index}
              name={`answer${index}`}
              label={question}
              error={errors[`answer${index}`]}
              rows={3}
              required
              maxLength={maxApplicationAnswer}
            />
          ))}
          <Button type="submit" kind="primary" size="large" wide disabled={busy}>
            {required ? text.application.submit : text.login.join(communityName)}
          </Button>
        </>
      )}
    </Form>
  );
}

export const confirmWithdrawal = ({ communityId, communityName }: OwnApplication, reload: Props["reload"]) =>
  openConfirm({
    title: text.application.withdrawTitle,
    note: text.application.withdrawNote(communityName),
    button: text.application.withdraw,
    action: () => command("application.withdraw", { communityId }).finally(reload),
  });
