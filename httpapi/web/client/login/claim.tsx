import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import type { Failure } from "../sdk/failure";
import type { Claim } from "../sdk/types";
import { me } from "../state/me";
import { go } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { list } from "../text/format";
import { rest } from "../wire/rest";
import { NewAccount } from "./account";
import { Alternative, Card } from "./card";
import * as css from "./invite.module.css";
import { LoginForm } from "./login";

const tokenOf = () => new URLSearchParams(location.search).get("token") ?? "";

/** The page behind the link of a placeholder, for somebody who is not logged in. */
export function ClaimByNewcomer() {
  const [known, setKnown] = useState(false);
  return (
    <ClaimCard>
      {({ allowsRegistration }) =>
        known || !allowsRegistration ? (
          <>
            <LoginForm />
            {allowsRegistration && (
              <Alternative
                question={text.login.toRegister}
                answer={text.login.register}
                onClick={() => setKnown(false)}
              />
            )}
          </>
        ) : (
          <>
            <NewAccount code={tokenOf()} button={text.login.register} />
            <Alternative question={text.login.toLogin} answer={text.login.login} onClick={() => setKnown(true)} />
          </>
        )
      }
    </ClaimCard>
  );
}

/** The same for somebody who is. */
export function ClaimByUser() {
  const claim = async () => {
    await rest("POST", "/api/placeholder/claim", { token: tokenOf() });
    go("/", { replace: true });
  };
  return (
    <ClaimCard>
      {(shown) => (
        <>
          <Form submit={claim}>
            {({ busy }) => (
              <Button type="submit" kind="primary" size="large" wide disabled={busy}>
                {text.account.claim(nameOf(shown))}
              </Button>
            )}
          </Form>
          <Alternative
            question={text.login.loggedInAs(nameOf(me.value))}
            answer={text.login.notNow}
            onClick={() => go("/")}
          />
        </>
      )}
    </ClaimCard>
  );
}

/** Whose messages the link is for, and below it what to do; or why the link does not work. */
function ClaimCard({ children }: { children: (claim: Claim) => ComponentChildren }) {
  const [claim, setClaim] = useState<Claim>();
  const [failure, setFailure] = useState<Failure>();
  useEffect(() => {
    rest<Claim>("POST", "/api/placeholder", { token: tokenOf() }).then(setClaim, setFailure);
  }, []);
  if (failure)
    return (
      <Card>
        <header class={css.head}>
          <h1>{failure.temporary ? text.login.inviteUnread : text.account.claimOver}</h1>
          <p class={css.about}>{failure.temporary ? explain(failure) : text.account.claimOverHint}</p>
        </header>
        <Alternative question={text.login.toLogin} answer={text.login.login} onClick={() => go("/login")} />
      </Card>
    );
  if (!claim) return null;
  return (
    <Card>
      <header class={css.head}>
        {claim.avatarLink ? (
          <img class={css.picture} src={claim.avatarLink} alt="" />
        ) : (
          <Avatar user={{ id: claim.username, avatarUrl: null }} size="card" />
        )}
        <h1 dir="auto">{text.account.claimTitle(nameOf(claim))}</h1>
        <p class={css.about}>
          {claim.communities.length > 0
            ? text.account.claimLeadIn({ name: nameOf(claim), communities: list(claim.communities) })
            : text.account.claimLead(nameOf(claim))}
        </p>
      </header>
      {children(claim)}
    </Card>
  );
}
