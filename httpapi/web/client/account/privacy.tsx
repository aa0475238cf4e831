import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { PrivacySettings } from "../sdk/types";
import { text } from "../text";
import { command } from "../wire/connection";

const choices = ["everyone", "communities", "friends"] as const;
const publicChoices = ["named", "anonymous", "hidden"] as const;

/** The page on which users choose who can reach and read them. A change applies at once. */
export function Privacy() {
  const stored = useRead("settings", "privacy.get", {});
  const settings = stored.value;
  if (!settings) return <LoadError of={stored} />;
  const change = (next: Partial<PrivacySettings>) => {
    stored.set({ ...settings, ...next });
    command("privacy.set", next).catch((failure) => {
      stored.set(settings);
      toastFailure(failure);
    });
  };
  const privacy = text.privacy;
  const publication = text.publication;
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
      <Row title={publication.publicAs} hint={publication.publicAsHint}>
        <Select
          label={publication.publicAs}
          value={settings.publicAs ?? "named"}
          options={publicChoices.map((value) => ({ value, name: publication[value] }))}
          onChange={(publicAs) => change({ publicAs })}
        />
      </Row>
      {settings.publicAs !== "hidden" && (
        <SwitchRow
          label={publication.imported}
          hint={publication.importedHint}
          checked={!!settings.publishesImported}
          onChange={(publishesImported) => change({ publishesImported })}
        />
      )}
    </Rows>
  );
}
