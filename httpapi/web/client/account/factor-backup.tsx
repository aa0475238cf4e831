import { Button } from "../parts/button";
import { copyText } from "../parts/clipboard";
import { Dialog, DialogActions } from "../parts/dialog";
import { prompt } from "../parts/prompt";
import { Row } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import type { BackupCodes } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { text } from "../text";
import { plain } from "../text/rich";
import { command } from "../wire/connection";
import type { FactorProps } from "./factor-change";
import * as css from "./factors.module.css";

export function BackupCodesRow({ account, onChanged }: FactorProps) {
  const replace = async () => {
    const request = () => confirmed(() => command("account.replaceBackupCodes", {}));
    const codes = await prompt<BackupCodes>(({ onDone, onClose }) => (
      <Confirm
        title={text.factor.replaceCodesTitle}
        button={text.factor.replaceCodes}
        action={() => request().then(onDone)}
        onClose={onClose}
      >
        {text.factor.replaceCodesNote}
      </Confirm>
    ));
    onChanged();
    await showBackupCodes(codes);
  };
  return (
    <Row title={text.factor.backupCodes} hint={text.factor.codesLeft(account.backupCodesLeft)}>
      <Button size="small" onClick={() => replace().catch(toastFailure)}>
        {text.factor.replaceCodes}
      </Button>
    </Row>
  );
}

/** Shows new backup codes, if a reply has any. */
export async function showBackupCodes({ backupCodes }: BackupCodes) {
  if (backupCodes.length > 0) await prompt(({ onDone }) => <CodeList codes={backupCodes} onClose={() => onDone()} />);
}

function CodeList({ codes, onClose }: { codes: string[]; onClose: () => void }) {
  const title = plain(text.factor.codesFileTitle({ username: me.value?.username ?? "", host: location.host }));
  const content = `${title}\n\n${codes.join("\n")}\n`;
  const copy = async () => (await copyText(content)) && toast(text.common.copied);
  const download = () => {
    const link = document.createElement("a");
    link.href = `data:text/plain;charset=utf-8,${encodeURIComponent(content)}`;
    link.download = `backup-codes-${location.hostname}.txt`;
    link.click();
  };
  return (
    <Dialog title={text.factor.saveCodes} onClose={onClose} sticky>
      <p>{text.factor.saveCodesLead}</p>
      <ul class={css.codes} translate={false}>
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
      <DialogActions>
        <Button onClick={copy}>{text.common.copy}</Button>
        <Button onClick={download}>{text.factor.download}</Button>
        <Button kind="primary" onClick={onClose}>
          {text.factor.done}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
