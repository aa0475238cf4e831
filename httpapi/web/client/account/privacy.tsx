import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { text } from "../text";
import { command } from "../wire/connection";
import type { PrivacySettings } from "../wire/types";

const choices = ["everyone", "communities", "friends"] as const;

/** The page on which users choose who can reach them. A change applies at once. */
export function Privacy() {
  const stored = useRead("settings", "privacy.get", {});
  const settings = stored.value;
  if (!settings) return <LoadError of={stored} />;
  const change = (next: PrivacySettings) => {
    stored.set(next);
    command("privacy.set", next).catch((failure) => {
      stored.set(settings);
      toastFailure(failure);
    });
  };
  const { privacy } = text;
  return (
    <Rows>
      <Row title={privacy.directMessages} hint={privacy.directMessagesHint}>
        <Select
          label={privacy.directMessages}
          value={settings.directMessages}
          options={choices.map((value) => ({ value, name: privacy.senders[value] }))}
          onChange={(directMessages) => change({ directMessages })}
        />
      </Row>
    </Rows>
  );
}
