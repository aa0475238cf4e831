import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { ProviderButton } from "../settings/sso";
import { instance } from "../state/me";
import { startAttempt } from "../state/sso";
import { text } from "../text";
import { Alternative } from "./card";

/** A button for each identity provider. `inviteCode` is for visitors who turn out to have no account. */
export function ProviderLogin({ inviteCode }: { inviteCode?: string }) {
  const { ssoProviders = [], ssoRequired } = instance.value ?? {};
  const start = async (id: string) => location.assign(await startAttempt("LOGIN", id, inviteCode));
  return (
    <>
      {ssoProviders.map(({ id, name }) => (
        <ProviderButton key={id} name={name} isPrimary={ssoRequired} start={() => start(id)} />
      ))}
    </>
  );
}

/** Hides the other ways to log in behind a link if only owners can use them. */
export function LocalLogin({ children }: { children: ComponentChildren }) {
  const [isWanted, setIsWanted] = useState(new URLSearchParams(location.search).has("password"));
  if (isWanted || !instance.value?.ssoRequired) return <>{children}</>;
  return <Alternative question={text.sso.isOwner} answer={text.sso.usePassword} onClick={() => setIsWanted(true)} />;
}
