import { TextArea, TextField } from "../parts/field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { Period } from "../parts/period";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { useRead } from "../parts/use-load";
import {
  maxInstanceDescription,
  maxInstanceName,
  maxInvitedPerDay,
  maxPublicContact,
  maxVisitorsPerDay,
} from "../sdk/limits";
import type { InstanceSettings } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { afterWarning } from "../settings/offline-warning";
import { afterRetentionWarning } from "../settings/retention-warning";
import { SaveBar } from "../settings/save-bar";
import { PageHead } from "../settings/table";
import { instance } from "../state/me";
import { mayOnServer } from "../state/permission";
import { text } from "../text";
import { gigabyte, megabyte } from "../text/format";
import { FactorPolicy } from "./factors";
import { FirstContactsField } from "./first-contacts";
import { ServerIcon } from "./server-icon";
import { TrashPeriod } from "./trash-period";

const modes = ["OPEN", "INVITE_ONLY", "CLOSED"] as const;

/** The page with the general settings of the server. */
export function General() {
  const settings = useRead("settings", "instance.settings", {});
  return (
    <>
      <PageHead title={text.settings.general} />
      {settings.value ? (
        <SettingsForm settings={settings.value} onSaved={(next) => settings.set(next)} />
      ) : (
        <LoadError of={settings} />
      )}
      {settings.value && mayOnServer("UPDATE_INSTANCE_SETTINGS") && <ServerIcon />}
      {settings.value && <FactorPolicy />}
      {settings.value && <TrashPeriod />}
    </>
  );
}

function SettingsForm({
  settings,
  onSaved,
}: {
  settings: InstanceSettings;
  onSaved: (next: InstanceSettings) => void;
}) {
  const isReadOnly = !mayOnServer("UPDATE_INSTANCE_SETTINGS");
  const shown = {
    ...settings,
    description: settings.description ?? "",
    allowsPublishing: !!settings.allowsPublishing,
    firstContactsPerDay: settings.firstContactsPerDay ?? 0,
    publicContact: settings.publicContact ?? "",
    invited: String(settings.invitedPerDay ?? ""),
    visitors: String(settings.visitorsPerDay ?? ""),
    quota: String(Math.round(settings.defaultStorageQuotaBytes / gigabyte)),
    largest: String(Math.round(settings.maxFileSizeBytes / megabyte)),
  };
  const draft = useDraft(shown);
  const mode = draft.values.registrationMode;
  const save = async () => {
    const saved = await draft.save("instance.update", {}, ({ quota, largest, invited, visitors, ...fields }) => ({
      ...fields,
      invitedPerDay: Number(invited),
      visitorsPerDay: Number(visitors),
      // The fields show rounded sizes. A size that the user does not change keeps its exact value.
      ...(quota !== shown.quota && { defaultStorageQuotaBytes: Math.round(Number(quota) * gigabyte) }),
      ...(largest !== shown.largest && { maxFileSizeBytes: Number(largest) * megabyte }),
    }));
    onSaved(saved);
    draft.reset();
    const { name, registrationMode, memberInvites, maxFileSizeBytes, messageRetentionDays } = saved;
    instance.value = instance.value && {
      ...instance.value,
      name,
      registrationMode,
      memberInvites,
      allowsPublishing: saved.allowsPublishing,
      maxFileSizeBytes,
      messageRetentionDays: messageRetentionDays ?? undefined,
    };
    toast(text.form.saved);
  };
  const stopsPublishing = draft.changes.allowsPublishing === false;
  const warning = stopsPublishing ? `${text.publication.serverOfflineNote} ${text.publication.serverPauseNote}` : "";
  return (
    <Form submit={() => afterRetentionWarning({}, settings, draft.changes, () => afterWarning(warning, save))}>
      {({ errors }) => (
        <>
          <TextField
            {...draft.field("name")}
            label={text.instance.serverName}
            error={errors.name}
            disabled={isReadOnly}
            required
            maxLength={maxInstanceName}
          />
          <TextArea
            {...draft.field("description")}
            label={text.instance.description}
            error={errors.description}
            disabled={isReadOnly}
            rows={3}
            maxLength={maxInstanceDescription}
          />
          <SelectField
            label={text.instance.mode}
            hint={text.instance.modeHints[mode]}
            options={modes.map((value) => ({ value, name: text.instance.modes[value] }))}
            {...draft.control("registrationMode")}
            disabled={isReadOnly}
          />
          {mode === "INVITE_ONLY" && (
            <Rows>
              <SwitchRow
                label={text.instance.memberInvites}
                hint={text.instance.memberInvitesHint}
                checked={draft.values.memberInvites}
                onChange={(memberInvites) => draft.set({ memberInvites })}
                disabled={isReadOnly}
              />
            </Rows>
          )}
          {mode === "INVITE_ONLY" && draft.values.memberInvites && (
            <TextField
              {...draft.field("invited")}
              type="number"
              label={text.instance.invitedPerDay}
              hint={text.instance.invitedPerDayHint}
              error={errors.invited ?? errors.invitedPerDay}
              min={1}
              max={maxInvitedPerDay}
              disabled={isReadOnly}
            />
          )}
          <FirstContactsField {...draft.control("firstContactsPerDay")} disabled={isReadOnly} />
          <TextField
            {...draft.field("quota")}
            type="number"
            label={text.instance.quota}
            hint={text.instance.quotaHint}
            error={errors.quota ?? errors.defaultStorageQuotaBytes}
            end={text.instance.gigabytes}
            min={0}
            step="any"
            disabled={isReadOnly}
            required
          />
          <TextField
            {...draft.field("largest")}
            type="number"
            label={text.instance.largest}
            error={errors.largest ?? errors.maxFileSizeBytes}
            end={text.instance.megabytes}
            min={1}
            max={1024}
            disabled={isReadOnly}
            required
          />
          <Period
            label={text.instance.keepMessages}
            hint={text.instance.keepMessagesHint}
            endless={text.instance.forEver}
            {...draft.control("messageRetentionDays")}
            disabled={isReadOnly}
          />
          <Period
            label={text.instance.keepFiles}
            hint={text.instance.keepFilesHint}
            endless={text.instance.withMessages}
            {...draft.control("fileRetentionDays")}
            disabled={isReadOnly}
          />
          <Period
            label={text.instance.keepLogs}
            hint={text.instance.keepLogsHint}
            endless={text.instance.forEver}
            {...draft.control("logRetentionDays")}
            disabled={isReadOnly}
          />
          <Rows>
            <SwitchRow
              label={text.publication.allow}
              hint={text.publication.allowHint}
              checked={draft.values.allowsPublishing}
              onChange={(allowsPublishing) => draft.set({ allowsPublishing })}
              disabled={isReadOnly}
            />
          </Rows>
          {draft.values.allowsPublishing && (
            <TextField
              {...draft.field("publicContact")}
              label={text.publication.contact}
              hint={text.publication.contactHint}
              error={errors.publicContact}
              disabled={isReadOnly}
              maxLength={maxPublicContact}
            />
          )}
          {draft.values.allowsPublishing && mode === "INVITE_ONLY" && (
            <TextField
              {...draft.field("visitors")}
              type="number"
              label={text.publication.visitorsPerDay}
              hint={text.publication.visitorsPerDayHint}
              error={errors.visitors ?? errors.visitorsPerDay}
              min={1}
              max={maxVisitorsPerDay}
              disabled={isReadOnly}
            />
          )}
          <SaveBar {...draft.bar} />
        </>
      )}
    </Form>
  );
}
