import { Pencil, Trash2 } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { prompt } from "../parts/prompt";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { maxPasskeyName } from "../sdk/limits";
import type { Passkey } from "../sdk/types";
import { Heading } from "../settings/heading";
import { createPasskey, explainPasskeyDomain, supportsPasskeys } from "../settings/passkey";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";
import { ago, date } from "../text/format";
import { command } from "../wire/connection";
import { showBackupCodes } from "./factor-backup";
import { askToRemove, type FactorProps } from "./factor-change";
import * as css from "./factors.module.css";

export async function addPasskey(name = "") {
  const passkey = await createPasskey(await confirmed(() => command("account.beginPasskey", {})));
  return confirmed(() => command("account.addPasskey", { name: name || text.factor.passkey, passkey }));
}

export function Passkeys(props: FactorProps) {
  const { passkeys, passkeyDomain } = props.account;
  const add = async () => {
    const codes = await askForName(text.factor.addPasskey, text.factor.addPasskey, "", addPasskey);
    props.onChanged();
    await showBackupCodes(codes);
  };
  const obstacle =
    passkeyDomain !== location.hostname
      ? explainPasskeyDomain(passkeyDomain)
      : !supportsPasskeys() && text.factor.unsupported;
  return (
    <>
      <Heading note={text.factor.passkeysNote}>{text.factor.passkeys}</Heading>
      <Rows>
        {passkeys.map((passkey) => (
          <PasskeyRow key={passkey.id} passkey={passkey} {...props} />
        ))}
      </Rows>
      <p class={css.add}>
        {obstacle || <Button onClick={() => add().catch(toastFailure)}>{text.factor.addPasskey}</Button>}
      </p>
    </>
  );
}

function PasskeyRow({ passkey, ...props }: FactorProps & { passkey: Passkey }) {
  const { id, name, domain, createdAt, lastUsedAt } = passkey;
  const rename = () =>
    askForName(text.factor.rename(name), text.common.save, name, (newName) =>
      confirmed(() => command("account.renamePasskey", { id, name: newName || name })),
    ).then(props.onChanged, toastFailure);
  const remove = () =>
    askToRemove(props, text.factor.removeTitle(name), () => command("account.removePasskey", { id }));
  const use = lastUsedAt ? text.factor.lastUsed(ago(lastUsedAt)) : text.factor.neverUsed;
  const state = domain === props.account.passkeyDomain ? use : text.factor.otherDomain(domain);
  return (
    <Row title={name} hint={`${text.factor.added(date(createdAt))} · ${state}`}>
      <IconButton icon={Pencil} label={text.factor.rename(name)} onClick={rename} />
      <IconButton icon={Trash2} label={text.factor.removeNamed(name)} onClick={remove} />
    </Row>
  );
}

function askForName<T>(title: string, button: string, current: string, save: (name: string) => Promise<T>) {
  return prompt<T>(({ onDone, onClose }) => (
    <Dialog title={title} onClose={onClose}>
      <Form submit={({ name = "" }) => save(name.trim()).then(onDone)}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="name"
              label={text.factor.passkeyName}
              hint={text.factor.passkeyNameHint}
              error={errors.name}
              defaultValue={current}
              autocomplete="off"
              maxLength={maxPasskeyName}
            />
            <SubmitActions label={button} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  ));
}
