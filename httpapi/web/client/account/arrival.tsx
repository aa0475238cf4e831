import { useEffect } from "preact/hooks";
import { ArrivalCard, visitProvider } from "../login/arrival";
import { Alternative, Card } from "../login/card";
import * as css from "../login/card.module.css";
import { destinationOf } from "../login/destination";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { PasswordField } from "../parts/password";
import { useRead } from "../parts/use-load";
import { supportsPasskeys } from "../settings/passkey";
import { PasskeyButton } from "../settings/passkey-button";
import { confirmed } from "../settings/reauthenticate";
import { ProviderButton, useIdentities } from "../settings/sso";
import { communities } from "../state/community";
import { instance, me } from "../state/me";
import { go, pathOf } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { changePassword } from "./credentials";
import { showBackupCodes } from "./factor-backup";
import { addPasskey } from "./factor-passkeys";

/** The page behind the link that a community posts on Discord. Without a community, it follows a login with Discord. */
export function Arrival({ communityId }: { communityId: string }) {
  const identities = useIdentities();
  if (!identities.value || !communities.value) return <LoadError of={identities} />;
  const discord = instance.value?.ssoProviders?.find(({ isDiscord }) => isDiscord);
  const isLinked = identities.value.some(({ providerId }) => providerId === discord?.id);
  const isMember = communities.value.some(({ id }) => id === communityId);
  if (!communityId || (isLinked && isMember))
    return <OwnLogin next={communityId ? pathOf.community(communityId) : (destinationOf() ?? "/")} />;
  return (
    <ArrivalCard communityId={communityId}>
      {(providerId) => (
        <>
          <p>{isLinked ? text.arrival.notAdmitted : text.arrival.linkLead}</p>
          <ProviderButton name="Discord" isPrimary start={() => confirmed(() => visitProvider("LINK", providerId))} />
          <Alternative
            question={text.login.loggedInAs(nameOf(me.value))}
            answer={text.login.notNow}
            onClick={() => go("/")}
          />
        </>
      )}
    </ArrivalCard>
  );
}

/** Asks for a way to log in that doesn't depend on Discord, unless the user has one. */
function OwnLogin({ next }: { next: string }) {
  const factors = useRead("settings", "account.factors", {});
  const account = factors.value;
  const isSettled = account?.hasPassword || !!account?.passkeys.length || instance.value?.ssoRequired;
  const leave = () => go(next, { replace: true });
  useEffect(() => {
    if (isSettled) leave();
  }, [isSettled]);
  if (!account || isSettled) return <LoadError of={factors} />;
  const username = me.value?.username ?? "";
  return (
    <Card>
      <header>
        <h1>{text.arrival.secureTitle}</h1>
        <p class={css.lead}>{text.arrival.secureLead}</p>
      </header>
      <Form submit={({ newPassword = "" }) => confirmed(() => changePassword("", newPassword)).then(leave)}>
        {({ errors, busy }) => (
          <>
            <TextField name="username" label={text.login.username} autocomplete="username" value={username} readOnly />
            <PasswordField
              name="newPassword"
              label={text.account.newPassword}
              hint={text.login.passwordHint}
              error={errors.newPassword}
              isNew
            />
            <Button type="submit" kind="primary" size="large" wide disabled={busy}>
              {text.sso.setPassword}
            </Button>
          </>
        )}
      </Form>
      {account.passkeyDomain === location.hostname && supportsPasskeys() && (
        <PasskeyButton label={text.factor.addPasskey} action={() => addPasskey().then(showBackupCodes).then(leave)} />
      )}
      <Alternative question="" answer={text.login.notNow} onClick={leave} />
    </Card>
  );
}
