import { Pencil, Trash2 } from "lucide";
import { Button, IconButton } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { prompt } from "../parts/prompt";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { Heading } from "../settings/heading";
import { createPasskey, supportsPasskeys } from "../settings/passkey";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";
import { factors } from "../text/factors";
import { ago, date } from "../text/format";
import { command } from "../wire/connection";
import type { Passkey } from "../wire/types";
import { showBackupCodes } from "./factor-backup";
import { askToRemove, type FactorProps } from "./factor-change";
import * as css from "./factors.module.css";

export function Passkeys(props: FactorProps) {
  const { passkeys, passkeyDomain } = props.account;
  const add = async () => {
    const codes = await askForName(factors.addPasskey, factors.addPasskey, "", async (name) => {
      const passkey = await createPasskey(await confirmed(() => command("account.beginPasskey", {})));
      return confirmed(() => command("account.addPasskey", { name: name || factors.passkey, passkey }));
    });
    props.onChanged();
    await showBackupCodes(codes);
  };
  const obstacle =
    passkeyDomain !== location.hostname
      ? factors.wrongAddress(passkeyDomain)
      : !supportsPasskeys() && factors.unsupported;
  return (
    <>
      <Heading note={factors.passkeysNote}>{factors.passkeys}</Heading>
      <Rows>
        {passkeys.map((passkey) => (
          <PasskeyRow key={passkey.id} passkey={passkey} {...props} />
        ))}
      </Rows>
      <p class={css.add}>
        {obstacle || <Button onClick={() => add().catch(toastFailure)}>{factors.addPasskey}</Button>}
      </p>
    </>
  );
}

function PasskeyRow({ passkey, ...props }: FactorProps & { passkey: Passkey }) {
  const { id, name, domain, createdAt, lastUsedAt } = passkey;
  const rename = () =>
    askForName(factors.rename(name), text.common.save, name, (newName) =>
      confirmed(() => command("account.renamePasskey", { id, name: newName || name })),
    ).then(props.onChanged, toastFailure);
  const remove = () =>
    askToRemove(props, `${factors.removeNamed(name)}?`, () => command("account.removePasskey", { id }));
  const use = lastUsedAt ? factors.lastUsed(ago(lastUsedAt)) : factors.neverUsed;
  const state = domain === props.account.passkeyDomain ? use : factors.otherDomain(domain);
  return (
    <Row title={name} hint={`${factors.added(date(createdAt))} · ${state}`}>
      <IconButton icon={Pencil} label={factors.rename(name)} onClick={rename} />
      <IconButton icon={Trash2} label={factors.removeNamed(name)} onClick={remove} />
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
              label={factors.passkeyName}
              hint={factors.passkeyNameHint}
              error={errors.name}
              defaultValue={current}
              autocomplete="off"
              maxLength={64}
            />
            <SubmitActions label={button} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  ));
}
