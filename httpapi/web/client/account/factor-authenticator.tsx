import { Button } from "../parts/button";
import { copyText } from "../parts/clipboard";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form, type Values } from "../parts/form";
import { type PromptProps, prompt } from "../parts/prompt";
import { Qr } from "../parts/qr";
import { RowButtons } from "../parts/row-buttons";
import { Row } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import type { AuthenticatorSetup, BackupCodes } from "../sdk/types";
import { CodeField, explainCode } from "../settings/code-field";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";
import { asciiDigits } from "../text/digits";
import { date } from "../text/format";
import { command } from "../wire/connection";
import { showBackupCodes } from "./factor-backup";
import { askToRemove, type FactorProps } from "./factor-change";
import * as css from "./factors.module.css";

export function Authenticator(props: FactorProps) {
  const addedAt = props.account.authenticatorAddedAt;
  const add = async () => {
    const setup = await confirmed(() => command("account.beginAuthenticator", {}));
    const codes = await prompt<BackupCodes>((dialog) => <Setup {...setup} {...dialog} />);
    props.onChanged();
    toast(text.factor.appAdded);
    await showBackupCodes(codes);
  };
  const remove = () => askToRemove(props, text.factor.removeAppTitle, () => command("account.removeAuthenticator", {}));
  return (
    <Row title={text.factor.app} hint={addedAt ? text.factor.added(date(addedAt)) : text.factor.appHint}>
      <RowButtons>
        <Button size="small" onClick={() => add().catch(toastFailure)}>
          {addedAt ? text.factor.replaceApp : text.factor.addApp}
        </Button>
        {addedAt && (
          <Button size="small" onClick={remove}>
            {text.factor.removeApp}
          </Button>
        )}
      </RowButtons>
    </Row>
  );
}

function Setup({ secret, uri, onDone, onClose }: AuthenticatorSetup & PromptProps<BackupCodes>) {
  const submit = ({ code = "" }: Values) =>
    confirmed(() => command("account.addAuthenticator", { code: asciiDigits(code) })).then(onDone);
  const copy = async () => (await copyText(secret)) && toast(text.common.copied);
  return (
    <Dialog title={text.factor.addAppTitle} onClose={onClose} sticky>
      <p>{text.factor.scan}</p>
      <div class={css.setup}>
        <Qr of={uri} label={text.factor.qr} />
        <div>
          <code translate={false}>{secret.replace(/.{4}(?!$)/g, "$& ")}</code>
          <Button size="small" onClick={copy}>
            {text.factor.copyKey}
          </Button>
        </div>
      </div>
      <Form submit={submit} explainFields={explainCode}>
        {({ errors, busy }) => (
          <>
            <CodeField error={errors.code} />
            <SubmitActions label={text.factor.verify} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
