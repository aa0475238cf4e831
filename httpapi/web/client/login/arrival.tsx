import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Tile } from "../parts/tile";
import type { Failure } from "../sdk/failure";
import type { ArrivalInvite } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { ProviderButton } from "../settings/sso";
import { type Attempt, startAttempt } from "../state/sso";
import { text } from "../text";
import { rest } from "../wire/rest";
import { Alternative, Card } from "./card";
import { InvalidInvite } from "./invite";
import * as css from "./invite.module.css";
import { LoginForm } from "./login";

export const visitProvider = async (purpose: Attempt["purpose"], providerId: string) =>
  location.assign(await startAttempt(purpose, providerId));

/** The page behind the link that a community posts on Discord, for someone who isn't logged in. */
export function ArrivalOfVisitor({ communityId }: { communityId: string }) {
  const [step, setStep] = useState<"login" | "erase">();
  const reset = () => setStep(undefined);
  return (
    <ArrivalCard communityId={communityId}>
      {(providerId) =>
        step === "login" ? (
          <>
            <LoginForm />
            <Alternative question={text.login.toRegister} answer={text.sso.back} onClick={reset} />
          </>
        ) : (
          <>
            <p>{text.arrival.lead}</p>
            <ProviderButton name="Discord" isPrimary start={() => visitProvider("LOGIN", providerId)} />
            <Alternative question={text.login.toLogin} answer={text.login.login} onClick={() => setStep("login")} />
            <Alternative
              question={text.arrival.notJoining}
              answer={text.arrival.erase}
              onClick={() => setStep("erase")}
            />
            {step === "erase" && (
              <Confirm
                title={text.arrival.eraseTitle}
                button={text.arrival.erase}
                action={() => visitProvider("ERASE", providerId)}
                onClose={reset}
              >
                {text.arrival.eraseNote}
              </Confirm>
            )}
          </>
        )
      }
    </ArrivalCard>
  );
}

interface Props {
  communityId: string;
  children: (providerId: string) => ComponentChildren;
}

export function ArrivalCard({ communityId, children }: Props) {
  const [invite, setInvite] = useState<ArrivalInvite>();
  const [failure, setFailure] = useState<Failure>();
  useEffect(() => {
    rest<ArrivalInvite>("GET", `/api/arrivals/${encodeURIComponent(communityId)}`).then(setInvite, setFailure);
  }, [communityId]);
  if (failure) return <InvalidInvite failure={failure.temporary ? failure : undefined} />;
  if (!invite) return null;
  const { name, description, avatarLink } = invite.community;
  return (
    <Card hasLanguagePicker>
      <header class={css.head}>
        {avatarLink ? (
          <img class={css.picture} src={avatarLink} alt="" />
        ) : (
          <Tile community={{ id: communityId, name }} size="large" />
        )}
        <p class={css.by}>{text.arrival.moved}</p>
        <h1 dir="auto">{name}</h1>
        {description && (
          <p class={css.about} dir="auto">
            {description}
          </p>
        )}
      </header>
      {children(invite.providerId)}
    </Card>
  );
}
