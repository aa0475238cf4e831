import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { communities } from "../state/community";
import { hasJustJoined } from "../state/joining";
import { me } from "../state/me";
import { go, pathOf, route } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { NewAccount } from "./account";
import { Alternative } from "./card";
import { destinationOf } from "./destination";
import { InviteCard } from "./invite";
import { LoginForm } from "./login";

/** The page of an invite for visitors who are not logged in. */
export function Join({ code }: { code: string }) {
  const [hasAccount, setHasAccount] = useState(false);
  return (
    <InviteCard code={code}>
      {(into, { allowsRegistration }) =>
        allowsRegistration === false ? (
          <>
            <p>{text.login.accountNeeded}</p>
            <LoginForm />
          </>
        ) : (
          <>
            {hasAccount ? <LoginForm /> : <NewAccount code={code} button={text.login.join(into)} />}
            <Alternative
              question={hasAccount ? text.login.toRegister : text.login.toLogin}
              answer={hasAccount ? text.login.register : text.login.login}
              onClick={() => setHasAccount(!hasAccount)}
            />
          </>
        )
      }
    </InviteCard>
  );
}

/** After this time the page opens even if the community is not in the list yet, in ms. */
const longestWait = 3000;

/** Waits until a community that the user has just joined is in his list. */
const isInList = (communityId = "") =>
  new Promise<void>((resolve) => {
    const stop = communities.follow((all) => {
      if (!all.some(({ id }) => id === communityId)) return;
      resolve();
      queueMicrotask(() => stop());
    });
  });

/** The page of an invite for users who are logged in. */
export function Accept() {
  const currentRoute = route.value;
  const destination = destinationOf();
  const isMember = communities.value?.some(({ id }) => destination?.startsWith(pathOf.community(id)));
  useEffect(() => {
    if (destination && isMember) go(destination, { replace: true });
  }, [isMember]);
  if (currentRoute.at !== "join") return null;
  const { code } = currentRoute;
  const accept = async () => {
    const { communityIds } = await command("invite.accept", { code });
    const [first] = communityIds;
    await Promise.race([isInList(first), new Promise((resolve) => setTimeout(resolve, longestWait))]);
    hasJustJoined.value = true;
    go(destination ?? (first ? pathOf.community(first) : "/"), { replace: true });
  };
  return (
    <InviteCard code={code}>
      {(into) => (
        <>
          <Form submit={accept}>
            {({ busy }) => (
              <Button type="submit" kind="primary" size="large" wide disabled={busy}>
                {text.login.join(into)}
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
    </InviteCard>
  );
}
