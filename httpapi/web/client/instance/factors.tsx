import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { prompt } from "../parts/prompt";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { Confirm } from "../settings/confirm";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { mayOnServer } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";

/** The switch that requires a second factor from users with privileges. */
export function FactorPolicy() {
  const policy = useRead("settings", "instance.factorPolicy", {});
  if (!policy.value) return <LoadError of={policy} />;
  const change = async (required: boolean) => {
    policy.set({ required: !required }); // the switch moves when the server has agreed
    policy.set(await confirmed(() => command("instance.requireFactor", { required })));
  };
  return (
    <>
      <Heading>{text.factor.title}</Heading>
      <Rows>
        <SwitchRow
          label={text.factor.require}
          hint={text.factor.requireHint}
          checked={policy.value.required}
          onChange={(required) => change(required).catch(toastFailure)}
          disabled={!mayOnServer("UPDATE_INSTANCE_SETTINGS")}
        />
      </Rows>
    </>
  );
}

/** Shows an admin whether a user has a second factor, and removes those that the user has lost. */
export function UserFactors({ id, name }: { id: string; name: string }) {
  const state = useRead("settings", "account.factorsOf", { id });
  if (!state.value) return <LoadError of={state} />;
  const remove = () => confirmed(() => command("account.removeFactors", { id }));
  const ask = () =>
    prompt<unknown>(({ onDone, onClose }) => (
      <Confirm
        title={text.factor.resetTitle(name)}
        button={text.factor.reset}
        action={() => remove().then(onDone)}
        onClose={onClose}
      >
        {text.factor.resetNote}
      </Confirm>
    )).then(() => state.set({ enabled: false }), toastFailure);
  return (
    <Row title={text.factor.title} hint={state.value.enabled ? text.factor.userOn : text.factor.userOff}>
      {state.value.enabled && (
        <Button size="small" onClick={ask}>
          {text.factor.reset}
        </Button>
      )}
    </Row>
  );
}
