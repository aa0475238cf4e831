import { Pencil, Plus, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { RowButtons } from "../parts/row-buttons";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { SSOCheck, SSOProvider, SSOSettings } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { explainCheck } from "../settings/sso-check";
import { PageHead } from "../settings/table";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { rest } from "../wire/rest";
import * as css from "./sso.module.css";
import { ProviderDialog } from "./sso-provider";

/** The page on which owners manage identity providers. */
export function SingleSignOn() {
  // Sent by REST, because the redirect URI can depend on the address of the request.
  const source = useLoad("settings", "", () => rest<SSOSettings>("GET", "/api/instance/sso"));
  const [editing, setEditing] = useState<{ provider?: SSOProvider }>();
  const [deleting, setDeleting] = useState<SSOProvider>();
  const [tests, setTests] = useState<Record<string, TestState>>({});
  const settings = source.value;
  const test = async (slug: string) => {
    const show = (state: TestState) => setTests((others) => ({ ...others, [slug]: state }));
    show({ isRunning: true });
    await rest<SSOCheck>("GET", `/api/instance/sso/providers/${slug}/check`).then(
      (check) => show({ check }),
      (failure) => show({ failure }),
    );
  };
  const remove = (slug: string) => confirmed(() => command("sso.deleteProvider", { slug })).then(() => source.reload());
  const handleSaved = async (slug: string) => {
    await source.reload();
    setEditing(undefined);
    void test(slug);
  };
  return (
    <>
      <PageHead title={text.instance.sso} note={text.sso.lead}>
        <Button kind="primary" icon={Plus} disabled={!settings} onClick={() => setEditing({})}>
          {text.sso.add}
        </Button>
      </PageHead>
      <LoadError of={source} />
      <Rows>
        {settings?.providers.length === 0 && <Row title={text.sso.none} />}
        {settings?.providers.map((provider) => (
          <Row key={provider.id} title={provider.name} hint={<Status provider={provider} {...tests[provider.slug]} />}>
            <RowButtons>
              <Button
                size="small"
                aria-label={text.sso.testProvider(provider.name)}
                onClick={() => test(provider.slug)}
              >
                {text.sso.test}
              </Button>
              <IconButton icon={Pencil} label={text.sso.edit(provider.name)} onClick={() => setEditing({ provider })} />
              <IconButton icon={Trash2} label={text.sso.delete(provider.name)} onClick={() => setDeleting(provider)} />
            </RowButtons>
          </Row>
        ))}
      </Rows>
      {!!settings?.providers.length && <Requirement settings={settings} onChanged={() => source.reload()} />}
      {settings && editing && (
        <ProviderDialog {...editing} settings={settings} onSaved={handleSaved} onClose={() => setEditing(undefined)} />
      )}
      {deleting && (
        <Confirm
          title={text.sso.deleteTitle}
          button={text.sso.deleteButton}
          action={() => remove(deleting.slug)}
          onClose={() => setDeleting(undefined)}
        >
          {text.sso.deleteNote(deleting.name)}
        </Confirm>
      )}
    </>
  );
}

interface TestState {
  isRunning?: boolean;
  check?: SSOCheck;
  failure?: unknown;
}

const Status = ({ provider, isRunning, check, failure }: TestState & { provider: SSOProvider }) => (
  <>
    {provider.enabled ? provider.issuer : `${text.sso.off} · ${provider.issuer}`}
    <span role="status" class={isRunning || check?.result === "OK" ? css.result : css.problem}>
      {isRunning && text.sso.testing}
      {check && explainCheck(check, provider.issuer)}
      {!!failure && explain(failure)}
    </span>
  </>
);

function Requirement({ settings, onChanged }: { settings: SSOSettings; onChanged: () => unknown }) {
  const [pending, setPending] = useState<"on" | "off">();
  const done = () => setPending(undefined);
  const change = (required: boolean) => confirmed(() => command("sso.require", { required })).then(onChanged);
  const toggle = (required: boolean) => {
    setPending(required ? "on" : "off");
    if (!required) change(false).catch(toastFailure).finally(done);
  };
  const hint = `${text.sso.requireHint} ${settings.unlinkedUsers > 0 ? text.sso.unlinkedUsers(settings.unlinkedUsers) : ""}`;
  return (
    <>
      <Heading>{text.sso.otherLogins}</Heading>
      <Rows>
        <SwitchRow label={text.sso.require} hint={hint} checked={settings.required} onChange={toggle} />
      </Rows>
      {pending === "on" && (
        <Confirm title={text.sso.requireTitle} button={text.sso.require} action={() => change(true)} onClose={done}>
          {hint}
        </Confirm>
      )}
    </>
  );
}
