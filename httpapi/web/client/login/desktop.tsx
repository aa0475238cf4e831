import { Button } from "../parts/button";
import { Form } from "../parts/form";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { go } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { rest } from "../wire/rest";
import type { DesktopCode } from "../wire/types";
import { Alternative, Card } from "./card";
import * as css from "./card.module.css";
import { callbackUrl, readDesktopRequest } from "./desktop-request";

/** The page on which a user who is logged in lets Semaphore Chat's desktop app log in too. */
export function DesktopLogin() {
  const request = readDesktopRequest(location.href);
  const { desktop } = text.sso;
  const allow = async () => {
    if (!request) return;
    const body = { codeChallenge: request.challenge, codeChallengeMethod: "S256" };
    const { code } = await confirmed(() => rest<DesktopCode>("POST", "/api/auth/desktop/authorize", body));
    location.replace(callbackUrl(request, code));
  };
  return (
    <Card>
      <header>
        <h1>{request ? desktop.title : desktop.invalid}</h1>
        <p class={css.lead}>{request ? desktop.lead : desktop.invalidHint}</p>
      </header>
      {request && (
        <Form submit={allow}>
          {({ busy }) => (
            <Button type="submit" kind="primary" size="large" wide disabled={busy}>
              {desktop.allow}
            </Button>
          )}
        </Form>
      )}
      <Alternative
        question={text.login.loggedInAs(nameOf(me.value))}
        answer={text.login.notNow}
        onClick={() => go("/")}
      />
    </Card>
  );
}
