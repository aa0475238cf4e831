import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { useLoad } from "../parts/use-load";
import type { SSOIdentity } from "../sdk/types";
import { reauthenticationChannel, startAttempt } from "../state/sso";
import { text } from "../text";
import { rest } from "../wire/rest";
import * as css from "./sso.module.css";

// Sent by REST, because the socket is closed while the password changes.
export const useIdentities = () =>
  useLoad("settings", "", () => rest<SSOIdentity[]>("GET", "/api/account/sso/identities"));

export const ProviderButton = (props: { name: string; isPrimary?: boolean; start: () => Promise<unknown> }) => (
  <Form submit={props.start}>
    {({ busy }) => (
      <Button type="submit" kind={props.isPrimary ? "primary" : "plain"} size="large" wide disabled={busy}>
        <span class={css.label}>{text.sso.continueWith(props.name)}</span>
      </Button>
    )}
  </Form>
);

/** Lets the user log in again at a linked provider. That happens in another window, so that unsaved forms survive. */
export function ConfirmWithProvider({ onConfirmed, isOnlyWay }: { onConfirmed: () => void; isOnlyWay: boolean }) {
  const identities = useIdentities();
  const [isBlocked, setIsBlocked] = useState(false);
  useEffect(() => {
    const channel = reauthenticationChannel();
    channel.onmessage = () => onConfirmed();
    return () => channel.close();
  }, [onConfirmed]);
  const start = async (providerId: string) => {
    const popup = open("", "_blank", "popup,width=520,height=680"); // browsers allow it only right after a click
    setIsBlocked(!popup);
    try {
      popup?.location.replace(await startAttempt("REAUTHENTICATE", providerId));
    } catch (reason) {
      popup?.close();
      throw reason;
    }
  };
  return (
    <>
      <LoadError of={identities} />
      {identities.value?.map(
        ({ providerId, providerName }) =>
          providerId && <ProviderButton key={providerId} name={providerName} start={() => start(providerId)} />,
      )}
      {isOnlyWay && identities.value?.every(({ providerId }) => !providerId) && (
        <p role="alert">{text.sso.noWayToConfirm}</p>
      )}
      {isBlocked && <p role="alert">{text.sso.popupBlocked}</p>}
    </>
  );
}
