import { CornerDownLeft, Hash, Plus, Volume2 } from "lucide";
import { useState } from "preact/hooks";
import type { Template } from "../community/template";
import { newCommunity, TemplateCards } from "../community/template";
import { Mark, Nest } from "../parts/bird";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { Icon } from "../parts/icon";
import { Tile } from "../parts/tile";
import { refusedFieldsOf } from "../parts/validity";
import type { Failure } from "../sdk/failure";
import { maxCommunityName } from "../sdk/limits";
import { LanguagePicker } from "../settings/language-picker";
import { go } from "../state/route";
import { setupToken, setupTokenIn } from "../state/setup-token";
import { text } from "../text";
import { AccountFields, explainAccount } from "./account";
import { setUp } from "./entry";
import * as css from "./setup.module.css";

/** The first page of a new instance. The user who submits it becomes the owner. */
export function Setup() {
  const [community, setCommunity] = useState("");
  const [template, setTemplate] = useState<Template>("FRIENDS");
  const submit = async ({ username = "", password = "", community = "", link = "", displayName }: Values) => {
    const settings = {
      adminUsername: username.trim(),
      adminPassword: password,
      instanceName: community,
      createDefaultCommunity: false,
      createInvite: false,
      setupToken: setupToken.value || setupTokenIn(link),
    };
    await setUp(settings, newCommunity(community, template), displayName);
    setupToken.value = "";
    go("/", { replace: true });
  };
  return (
    <main class={css.page}>
      <div class={css.form}>
        <p class={css.brand}>
          <Mark />
          Rookery
        </p>
        <header>
          <h1>{text.login.setupTitle}</h1>
          <p>{text.login.setupLead}</p>
        </header>
        <Form submit={submit} explainFields={explainSetup}>
          {({ errors, busy }) => (
            <>
              {!setupToken.value && (
                <fieldset>
                  <legend>{text.login.server}</legend>
                  <TextField
                    name="link"
                    label={text.login.setupLink}
                    hint={text.login.setupLinkHint}
                    error={errors.link}
                    required
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck={false}
                  />
                </fieldset>
              )}
              <fieldset>
                <legend>{text.login.you}</legend>
                <AccountFields errors={errors} />
              </fieldset>
              <fieldset>
                <legend>{text.login.community}</legend>
                <TextField
                  name="community"
                  label={text.login.communityName}
                  error={errors.community}
                  onInput={(event) => setCommunity(event.currentTarget.value.trim())}
                  required
                  maxLength={maxCommunityName}
                  autocomplete="off"
                />
                <TemplateCards value={template} onChange={setTemplate} />
              </fieldset>
              <footer>
                <Button type="submit" kind="primary" size="large" disabled={busy}>
                  <span class={css.open}>{community ? text.login.createNamed(community) : text.login.create}</span>
                  <Icon of={CornerDownLeft} />
                </Button>
                <small>{text.login.private}</small>
              </footer>
            </>
          )}
        </Form>
        <LanguagePicker />
      </div>
      <Preview community={community || text.login.community} />
    </main>
  );
}

/** The error messages for the fields. A token that the server has refused is dropped, so that the form asks for one. */
function explainSetup(failure: Failure): Values {
  const isTokenRefused = failure.errorCode === "SETUP_TOKEN_INVALID" || refusedFieldsOf(failure).setupToken;
  if (!isTokenRefused) return explainAccount(failure);
  setupToken.value = "";
  return { link: text.login.setupLinkInvalid };
}

/** A drawing of the new community. */
const Preview = ({ community }: { community: string }) => (
  <aside class={css.preview} aria-hidden="true">
    <div class={css.window}>
      <div class={css.rail}>
        <Tile community={{ id: "", name: community }} />
        <span class={css.add}>
          <Icon of={Plus} />
        </span>
      </div>
      <div class={css.side}>
        <b>{community}</b>
        <span class={css.here}>
          <Icon of={Hash} />
          {text.login.exampleChannels.general}
        </span>
        <span>
          <Icon of={Hash} />
          {text.login.exampleChannels.announcements}
        </span>
        <span>
          <Icon of={Volume2} />
          {text.login.exampleChannels.lounge}
        </span>
      </div>
      <div class={css.main}>
        <b>
          <Icon of={Hash} />
          {text.login.exampleChannels.general}
        </b>
        <div class={css.empty}>
          <Nest />
          <b>{text.login.ready}</b>
          <span>{text.login.readyText}</span>
        </div>
      </div>
    </div>
  </aside>
);
