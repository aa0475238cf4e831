import { useState } from "preact/hooks";
import { CopyField } from "../parts/copy-field";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import type { Failure } from "../sdk/failure";
import { maxProviderName } from "../sdk/limits";
import type { SSOProvider, SSOSettings } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import * as css from "./sso.module.css";
import { RoleMappings, verbatim } from "./sso-roles";

interface Props {
  /** Undefined for a new provider. */
  provider?: SSOProvider;
  settings: SSOSettings;
  onSaved: (slug: string) => Promise<void>;
  onClose: () => void;
}

function freeSlug(name: string, providers: SSOProvider[]) {
  const words = name
    .normalize("NFKD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .match(/[a-z0-9]+/g);
  const base = words?.join("-").slice(0, 40) ?? "provider";
  let slug = base;
  for (let n = 2; providers.some((other) => other.slug === slug); n++) slug = `${base}-${n}`;
  return slug;
}

const explainIssuer = (failure: Failure): Values =>
  failure.errorCode === "SSO_ISSUER_INVALID" || failure.errorCode === "SSO_ISSUER_TAKEN"
    ? { issuer: explain(failure) }
    : {};

export function ProviderDialog({ provider, settings, onSaved, onClose }: Props) {
  const [enabled, setEnabled] = useState(provider?.enabled ?? true);
  const [allowsRegistration, setAllowsRegistration] = useState(provider?.allowsRegistration ?? true);
  const [removesSecret, setRemovesSecret] = useState(false);
  const [roleMappings, setRoleMappings] = useState(provider?.roleMappings ?? []);
  const edit = useEdit(provider ?? {});
  const slugFor = (name = "") => provider?.slug ?? freeSlug(name, settings.providers);
  const save = async ({
    name = "",
    issuer = "",
    clientId = "",
    scopes,
    requiredClaim,
    requiredValue,
    ...values
  }: Values) => {
    const slug = slugFor(name);
    const clientSecret = removesSecret ? "" : values.clientSecret?.trim() || undefined;
    const target = { slug, clientSecret };
    const connection = { name, issuer, clientId, scopes };
    const access = { enabled, allowsRegistration, requiredClaim, requiredValue, roleMappings };
    await confirmed(() =>
      provider
        ? edit("sso.saveProvider", target, { ...connection, ...access })
        : command("sso.saveProvider", { ...target, ...connection, ...access }),
    );
    await onSaved(slug);
  };
  return (
    <Dialog title={provider ? text.sso.edit(provider.name) : text.sso.add} onClose={onClose} wide sticky>
      <Form submit={save} explainFields={explainIssuer}>
        {({ errors, values, busy }) => {
          const field = (name: "name" | "issuer" | "clientId" | "scopes" | "requiredClaim" | "requiredValue") => ({
            ...verbatim,
            name,
            label: text.sso[name],
            error: errors[name],
            defaultValue: provider?.[name],
          });
          return (
            <>
              <TextField {...field("name")} hint={text.sso.nameHint} required maxLength={maxProviderName} />
              <CopyField
                label={text.sso.redirectUri}
                hint={text.sso.redirectUriHint}
                value={settings.redirectPrefix + slugFor(values.name)}
              />
              <TextField {...field("issuer")} hint={provider && text.sso.issuerHint} placeholder="https://" required />
              <TextField {...field("clientId")} required />
              <TextField
                type="password"
                name="clientSecret"
                label={text.sso.clientSecret}
                hint={provider?.hasClientSecret ? text.sso.keepSecretHint : text.sso.secretHint}
                error={errors.clientSecret}
                autocomplete="new-password"
                disabled={removesSecret}
              />
              <TextField {...field("scopes")} defaultValue={provider?.scopes ?? "openid profile email"} />
              <Rows>
                <SwitchRow label={text.sso.enabled} checked={enabled} onChange={setEnabled} />
                <SwitchRow
                  label={text.sso.allowsRegistration}
                  hint={text.sso.allowsRegistrationHint}
                  checked={allowsRegistration}
                  onChange={setAllowsRegistration}
                />
                {provider?.hasClientSecret && (
                  <SwitchRow label={text.sso.removeSecret} checked={removesSecret} onChange={setRemovesSecret} />
                )}
              </Rows>
              <section class={css.group}>
                <header>
                  <h3>{text.sso.access}</h3>
                  <p>{text.sso.accessNote}</p>
                </header>
                <div class={css.pair}>
                  <TextField {...field("requiredClaim")} required={!!values.requiredValue} />
                  <TextField {...field("requiredValue")} required={!!values.requiredClaim} />
                </div>
              </section>
              <RoleMappings mappings={roleMappings} errors={errors} onChange={setRoleMappings} />
              <SubmitActions
                label={text.common.save}
                disabled={busy || roleMappings.some(({ roleId }) => !roleId)}
                onCancel={onClose}
              />
            </>
          );
        }}
      </Form>
    </Dialog>
  );
}
