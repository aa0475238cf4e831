import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { type PromptProps, prompt } from "../parts/prompt";
import type { ProveSecondFactor, SecondStep, Tokens } from "../sdk/types";
import { CodeField, explainCode } from "../settings/code-field";
import { answerLoginChallenge } from "../settings/passkey";
import { PasskeyButton } from "../settings/passkey-button";
import { text } from "../text";
import { asciiDigits } from "../text/digits";
import { rest } from "../wire/rest";
import { Alternative } from "./card";
import * as css from "./card.module.css";

/** Completes a login that needs a second factor. */
export const askForSecondFactor = (step: SecondStep) =>
  prompt<Tokens>((props) => <SecondStepDialog {...step} {...props} />);

function SecondStepDialog({ ticket, hasAuthenticator, hasPasskey, onDone, onClose }: SecondStep & PromptProps<Tokens>) {
  const [isBackup, setIsBackup] = useState(!hasAuthenticator);
  const prove = (factor: Partial<ProveSecondFactor>) =>
    rest<Tokens>("POST", "/api/auth/second-factor", { ticket, ...factor }).then(onDone);
  const withPasskey = async () => prove({ passkey: await answerLoginChallenge(ticket) });
  return (
    // The key empties and focuses the field when the user chooses another kind of code.
    <Dialog key={isBackup} title={text.factor.title} onClose={onClose}>
      {hasPasskey && (
        <PasskeyButton label={text.factor.usePasskey} action={withPasskey} autofocus={!hasAuthenticator} />
      )}
      <Form submit={({ code = "" }) => prove({ code: asciiDigits(code) })} explainFields={explainCode}>
        {({ errors, busy }) => (
          <>
            <CodeField isBackup={isBackup} error={errors.code} />
            <SubmitActions label={text.factor.verify} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
      {hasAuthenticator && (
        <Alternative
          question=""
          answer={isBackup ? text.factor.useApp : text.factor.useBackupCode}
          onClick={() => setIsBackup(!isBackup)}
        />
      )}
      {isBackup && <small class={css.note}>{text.factor.lostAll}</small>}
    </Dialog>
  );
}
