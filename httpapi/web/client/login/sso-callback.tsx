import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { Button } from "../parts/button";
import { toast } from "../parts/toast";
import { Failure } from "../sdk/failure";
import type { FinishSSO, Tokens } from "../sdk/types";
import { hasJustJoined } from "../state/joining";
import { instance } from "../state/me";
import { go, parse } from "../state/route";
import { type Attempt, reauthenticationChannel, takeAttempt } from "../state/sso";
import { text } from "../text";
import { explain } from "../text/failure";
import { accessTokenReady } from "../wire/access";
import { rest } from "../wire/rest";
import { Card } from "./card";
import * as css from "./card.module.css";
import { destinationOf } from "./destination";
import { logInBy } from "./finish";

/** It outlasts the component, which the client shows anew when the user logs in. A code works only once. */
const progress = signal<{ attempt?: Attempt; failure?: unknown; isConfirmed?: boolean }>();

/** The page to which identity providers send the browser. */
export function Callback() {
  useEffect(() => {
    if (progress.peek()) return;
    const callbackUrl = location.href;
    const attempt = takeAttempt(new URLSearchParams(location.search).get("state"));
    history.replaceState(null, "", location.pathname);
    progress.value = { attempt };
    finish(attempt, callbackUrl).catch((failure) => {
      if (failure.code === "canceled") leave(attempt?.returnTo);
      else progress.value = { attempt, failure };
    });
  }, []);
  const { attempt, failure, isConfirmed } = progress.value ?? {};
  const confirmation = attempt?.purpose === "ERASE" ? text.arrival.erased : text.sso.confirmed;
  if (!failure)
    return (
      <Card>
        <div role="status">
          <h1>{isConfirmed ? confirmation : text.sso.finishing}</h1>
          {isConfirmed && <p class={css.lead}>{text.sso.closeWindow}</p>}
        </div>
      </Card>
    );
  return (
    <Card>
      <div role="alert">
        <h1>{text.sso.failed[attempt?.purpose ?? "LOGIN"]}</h1>
        <p class={css.lead}>{explain(failure)}</p>
      </div>
      {attempt?.purpose === "REAUTHENTICATE" ? (
        <p>{text.sso.closeWindow}</p>
      ) : (
        <Button kind="primary" size="large" wide onClick={() => leave(attempt?.returnTo)}>
          {text.sso.back}
        </Button>
      )}
    </Card>
  );
}

function leave(path = "/") {
  go(path, { replace: true });
  history.replaceState(null, ""); // or closing the settings would return to this page
}

async function finish(attempt: Attempt | undefined, callbackUrl: string) {
  if (!attempt)
    throw new Failure("refused", 400, "This browser has no such attempt.", { errorCode: "SSO_ATTEMPT_INVALID" });
  const request = { ticket: attempt.ticket, callbackUrl };
  if (attempt.purpose === "LOGIN") return logIn(request, attempt);
  if (attempt.purpose === "ERASE") {
    await rest("POST", "/api/auth/sso/erase", request);
    progress.value = { attempt, isConfirmed: true };
    return;
  }
  await accessTokenReady();
  await rest("POST", "/api/account/sso/finish", request);
  if (attempt.purpose === "LINK") {
    toast(text.sso.linked);
    return leave(attempt.returnTo);
  }
  reauthenticationChannel().postMessage("confirmed");
  progress.value = { attempt, isConfirmed: true };
  close();
}

async function logIn(request: FinishSSO, { providerId, returnTo }: Attempt) {
  await logInBy(async () => {
    const tokens = await rest<Tokens>("POST", "/api/auth/sso/login", request);
    hasJustJoined.value = !!tokens.isNewAccount;
    return tokens;
  });
  const { at } = parse(returnTo);
  const hasUsedLink = hasJustJoined.value && ["join", "claim"].includes(at);
  const destination = destinationOf(returnTo);
  const usedDiscord = instance.value?.ssoProviders?.some(({ id, isDiscord }) => id === providerId && isDiscord);
  if (usedDiscord && (hasUsedLink || ["home", "login", "claim"].includes(at)))
    return leave(destination ? `/discord?next=${encodeURIComponent(destination)}` : "/discord"); // it asks for a password
  leave(hasUsedLink ? (destination ?? "/") : returnTo);
}
