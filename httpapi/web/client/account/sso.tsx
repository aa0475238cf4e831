import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { SSOIdentity } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { useIdentities } from "../settings/sso";
import { startAttempt } from "../state/sso";
import { text } from "../text";
import { command } from "../wire/connection";

/** The user's accounts at identity providers. It's empty on a server without single sign-on. */
export function LinkedAccounts() {
  const identities = useIdentities();
  // The settings that the client has loaded at its start lack providers that were added since.
  const providers = useRead("settings", "instance.public", {}).value?.ssoProviders ?? [];
  const [unlinking, setUnlinking] = useState<SSOIdentity>();
  const linked = identities.value;
  if (!linked || linked.length + providers.length === 0) return <LoadError of={identities} />;
  const link = (id: string) =>
    confirmed(() => startAttempt("LINK", id)).then((url) => location.assign(url), toastFailure);
  const unlink = (id: string) => confirmed(() => command("sso.unlink", { id })).then(() => identities.reload());
  return (
    <>
      <Heading note={text.sso.linkedAccountsNote}>{text.sso.linkedAccounts}</Heading>
      <Rows>
        {linked.map((identity) => (
          <Row
            key={identity.id}
            title={identity.providerName}
            hint={identity.providerId ? identity.accountName || text.sso.isLinked : text.sso.unavailable}
          >
            <Button
              size="small"
              aria-label={text.sso.unlinkFrom(identity.providerName)}
              onClick={() => setUnlinking(identity)}
            >
              {text.sso.unlink}
            </Button>
          </Row>
        ))}
        {providers
          .filter(({ id }) => !linked.some(({ providerId }) => providerId === id))
          .map(({ id, name }) => (
            <Row key={id} title={name} hint={text.sso.notLinked}>
              <Button size="small" aria-label={text.sso.linkWith(name)} onClick={() => link(id)}>
                {text.sso.link}
              </Button>
            </Row>
          ))}
      </Rows>
      {unlinking && (
        <Confirm
          title={text.sso.unlinkTitle(unlinking.providerName)}
          button={text.sso.unlink}
          action={() => unlink(unlinking.id)}
          onClose={() => setUnlinking(undefined)}
        >
          {text.sso.unlinkNote}
        </Confirm>
      )}
    </>
  );
}
