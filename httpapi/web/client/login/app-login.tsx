import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form } from "../parts/form";
import type { DesktopCode } from "../sdk/types";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { go } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { rest } from "../wire/rest";
import { type Answer, type AppRequest, callbackUrl, readAppRequest } from "./app-request";
import { Alternative, Card } from "./card";
import * as css from "./card.module.css";

/** The page on which a user who is logged in lets an app log in too. */
export function AppLogin() {
  const request = readAppRequest(location.href);
  const [answer, setAnswer] = useState<Answer>();
  if (!request) return <InvalidLink />;
  const send = (chosen: Answer) => {
    if (request.scheme) setAnswer(chosen); // the browser opens the app, and stays on this page
    location.replace(callbackUrl(request, chosen));
  };
  if (!answer) return <Consent request={request} onAnswer={send} />;
  return (
    <Card>
      <div role="status">
        <h1>{"code" in answer ? text.sso.app.allowed : text.sso.app.canceled}</h1>
        <p class={css.lead}>{text.sso.closeWindow}</p>
      </div>
      {/* Some browsers open an app only right after a click. */}
      <Alternative question={text.sso.app.notOpened} answer={text.sso.app.open} onClick={() => send(answer)} />
    </Card>
  );
}

function Consent({ request, onAnswer }: { request: AppRequest; onAnswer: (answer: Answer) => void }) {
  const { name, scheme, redirectUri, challenge } = request;
  const allow = async () => {
    const body = { codeChallenge: challenge, codeChallengeMethod: "S256" };
    const { code } = await confirmed(() => rest<DesktopCode>("POST", "/api/auth/desktop/authorize", body));
    onAnswer({ code });
  };
  return (
    <Card>
      <header>
        <h1>{text.sso.app.title(name)}</h1>
        <p class={css.lead}>{text.sso.app.unverified}</p>
        <p class={css.lead}>{text.sso.app.access}</p>
        <p class={css.lead}>
          {scheme ? text.sso.app.toScheme(scheme) : text.sso.app.toLoopback(new URL(redirectUri).host)}
        </p>
      </header>
      <Form submit={allow}>
        {({ busy }) => (
          <>
            <Button type="submit" kind="primary" size="large" wide disabled={busy}>
              {text.sso.app.allow}
            </Button>
            <Button size="large" wide disabled={busy} onClick={() => onAnswer({ error: "access_denied" })}>
              {text.common.cancel}
            </Button>
          </>
        )}
      </Form>
      <p class={css.alternative}>{text.login.loggedInAs(nameOf(me.value))}</p>
    </Card>
  );
}

const InvalidLink = () => (
  <Card>
    <header>
      <h1>{text.sso.app.invalid}</h1>
      <p class={css.lead}>{text.sso.app.invalidHint}</p>
    </header>
    <Alternative question={text.login.loggedInAs(nameOf(me.value))} answer={text.sso.back} onClick={() => go("/")} />
  </Card>
);
