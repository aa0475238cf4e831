import { useEffect } from "preact/hooks";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { Heading } from "../settings/heading";
import { needsFactor } from "../state/me";
import { text } from "../text";
import { Authenticator } from "./factor-authenticator";
import { BackupCodesRow } from "./factor-backup";
import { countFactors } from "./factor-change";
import { Passkeys } from "./factor-passkeys";

/** The sections of the security page for the authenticator app, backup codes and passkeys. */
export function SecondFactors({ onChanged }: { onChanged: () => void }) {
  const source = useRead("settings", "account.factors", {});
  const account = source.value;
  const isOn = !!account && countFactors(account) > 0;
  useEffect(() => {
    if (isOn) needsFactor.value = false;
  }, [isOn]);
  if (!account) return <LoadError of={source} />;
  const reload = () => {
    source.reload();
    onChanged();
  };
  return (
    <>
      <Heading note={isOn ? text.factor.on : `${text.factor.off} ${account.required ? text.factor.required : ""}`}>
        {text.factor.title}
      </Heading>
      <Rows>
        <Authenticator account={account} onChanged={reload} />
        {isOn && <BackupCodesRow account={account} onChanged={reload} />}
      </Rows>
      <Passkeys account={account} onChanged={reload} />
    </>
  );
}
