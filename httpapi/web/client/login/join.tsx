import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import type { InviteCommunity } from "../sdk/types";
import { checkAdmission } from "../state/application";
import { communities, communityOf } from "../state/community";
import { hasJustJoined } from "../state/joining";
import { me } from "../state/me";
import { go, pathOf, route } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { command, on } from "../wire/connection";
import { NewAccount } from "./account";
import { Application, useOwnApplications } from "./application";
import * as css from "./application.module.css";
import { Alternative } from "./card";
import { destinationOf } from "./destination";
import { InviteCard } from "./invite";
import { LoginForm } from "./login";

const needsApproval = ({ community }: InviteCommunity) => community?.needsApproval;

/** The page of an invite for visitors who are not logged in. */
export function Join({ code }: { code: string }) {
  const [hasAccount, setHasAccount] = useState(false);
  return (
    <InviteCard code={code}>
      {(into, { allowsRegistration, defaultCommunities }) =>
        allowsRegistration === false ? (
          <>
            <p>{text.login.accountNeeded}</p>
            <LoginForm />
          </>
        ) : (
          <>
            {defaultCommunities.some(needsApproval) && <p>{text.application.visitorNote}</p>}
            {hasAccount ? (
              <LoginForm />
            ) : (
              <NewAccount
                code={code}
                button={defaultCommunities.some(needsApproval) ? text.application.register : text.login.join(into)}
              />
            )}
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
  const open = async (communityId?: string) => {
    await Promise.race([isInList(communityId), new Promise((resolve) => setTimeout(resolve, longestWait))]);
    hasJustJoined.value = true;
    go(destination ?? (communityId ? pathOf.community(communityId) : "/"), { replace: true });
  };
  const accept = async () => {
    const { communityIds } = await command("invite.accept", { code });
    checkAdmission();
    await open(communityIds[0]);
  };
  const mustApply = (entry: InviteCommunity) => needsApproval(entry) && !communityOf(entry.communityId);
  return (
    <InviteCard code={code}>
      {(into, { defaultCommunities }) => (
        <>
          {defaultCommunities.some(mustApply) && <Apply code={code} into={into} onAdmitted={open} />}
          {(defaultCommunities.length === 0 || !defaultCommunities.every(mustApply)) && (
            <Form submit={accept}>
              {({ busy }) => (
                <Button type="submit" kind="primary" size="large" wide disabled={busy}>
                  {defaultCommunities.some(mustApply) ? text.application.joinOthers : text.login.join(into)}
                </Button>
              )}
            </Form>
          )}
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

interface ApplyProps {
  code: string;
  /** The name of the community that the page shows. */
  into: string;
  onAdmitted: (communityId: string) => void;
}

/** The forms of those communities of an invite that approve new members. */
function Apply({ code, into, onAdmitted }: ApplyProps) {
  const own = useOwnApplications(code);
  useEffect(() => on("memberAddedToCommunity", ({ communityId }) => onAdmitted(communityId)), [code]);
  if (!own.value) return <LoadError of={own} />;
  const { forms, applications } = own.value;
  return forms
    .filter(({ required }) => required || forms.length === 1)
    .map((form) => (
      <section key={form.communityId} class={css.community}>
        {form.communityName !== into && <h2>{form.communityName}</h2>}
        <Application
          form={form}
          application={applications.find(({ communityId }) => communityId === form.communityId)}
          reload={() => own.reload()}
        />
      </section>
    ));
}
