import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { useLoad } from "../parts/use-load";
import type { SSOCheck, SSOSettings } from "../sdk/types";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { explainCheck } from "../settings/sso-check";
import { imports } from "../state/import";
import { instance } from "../state/me";
import { text } from "../text";
import { number } from "../text/format";
import { command, read } from "../wire/connection";
import { rest } from "../wire/rest";
import * as css from "./new-import.module.css";

const issuer = "discord";

/** The steps that make Discord an identity provider, and show the link for members. */
export function ArrivalSteps({ clientId }: { clientId?: string }) {
  // Sent by REST, because the redirect URI can depend on the address of the request.
  const source = useLoad("settings", "", () => rest<SSOSettings>("GET", "/api/instance/sso"));
  const focus = useKeptFocus<HTMLElement>();
  const settings = source.value;
  if (!settings) return <LoadError of={source} />;
  const texts = text.imports.moving;
  const isOn = settings.providers.some((provider) => provider.issuer === issuer && provider.enabled);
  return (
    <>
      <section class={css.step} {...focus}>
        <Heading note={!isOn && texts.loginNote}>{texts.loginTitle}</Heading>
        {isOn ? (
          <p role="status">
            {texts.loginOn} <a href="/instance/sso">{text.instance.sso}</a>
          </p>
        ) : (
          <ProviderForm key={clientId} settings={settings} knownClientId={clientId} onDone={() => source.reload()} />
        )}
      </section>
      <section class={css.step}>
        <Heading note={texts.linkNote}>{texts.linkTitle}</Heading>
        <Links isOn={isOn} origin={new URL(settings.redirectPrefix).origin} />
      </section>
    </>
  );
}

interface Props {
  settings: SSOSettings;
  knownClientId?: string;
  onDone: () => Promise<unknown>;
}

function ProviderForm({ settings: { providers, redirectPrefix }, knownClientId, onDone }: Props) {
  const [check, setCheck] = useState<SSOCheck>();
  const saved = providers.find((provider) => provider.issuer === issuer);
  const slug = saved?.slug ?? (providers.some((other) => other.slug === issuer) ? "discord-import" : issuer);
  const turnOn = async ({ clientId = "", clientSecret }: Values) => {
    const { name = "Discord", requiredClaim, requiredValue, roleMappings } = saved ?? {};
    const kept = { name, requiredClaim, requiredValue, roleMappings }; // equal to their base, so they aren't written
    const provider = { slug, issuer, clientId, clientSecret, ...kept, base: saved && kept };
    const save = (enabled: boolean) =>
      confirmed(() => command("sso.saveProvider", { ...provider, enabled, allowsRegistration: true }));
    await save(false);
    const found = await rest<SSOCheck>("GET", `/api/instance/sso/providers/${slug}/check`);
    if (found.result !== "OK") return setCheck(found);
    await save(true);
    await onDone();
  };
  return (
    <Form submit={turnOn}>
      {({ errors, busy }) => (
        <>
          <CopyField label={text.sso.redirectUri} value={redirectPrefix + slug} />
          <TextField
            name="clientId"
            label={text.sso.clientId}
            defaultValue={knownClientId ?? saved?.clientId}
            error={errors.clientId}
            autocomplete="off"
            required
          />
          <TextField
            type="password"
            name="clientSecret"
            label={text.sso.clientSecret}
            error={errors.clientSecret}
            autocomplete="new-password"
            required
          />
          {check && !busy && (
            <p class={page.error} role="alert">
              {explainCheck(check, issuer)}
            </p>
          )}
          <FormActions>
            <Button type="submit" disabled={busy}>
              {text.imports.moving.turnOn}
            </Button>
          </FormActions>
        </>
      )}
    </Form>
  );
}

function Links({ isOn, origin }: { isOn: boolean; origin: string }) {
  const states = imports.value?.map(({ state }) => state).join();
  const moved = useLoad("imports", states ?? "", () => read("arrival.list", {}));
  const texts = text.imports.moving;
  if (!moved.value) return <LoadError of={moved} />;
  if (!isOn || moved.value.length === 0) return <p class={css.about}>{texts.noLink}</p>;
  return (
    <>
      {instance.value?.registrationMode === "CLOSED" && <p class={page.error}>{texts.closed}</p>}
      {moved.value.map(({ id, name, arrived, waiting }) => (
        <CopyField
          key={id}
          label={name}
          value={`${origin}/discord/${id}`}
          hint={texts.arrived({ arrived: number(arrived), total: number(arrived + waiting) })}
        />
      ))}
    </>
  );
}
