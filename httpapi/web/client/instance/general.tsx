import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextArea, TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { Period } from "../parts/period";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toast } from "../parts/toast";
import { useRead } from "../parts/use-load";
import { PageHead } from "../settings/table";
import { instance } from "../state/me";
import { mayOnServer } from "../state/permission";
import { text } from "../text";
import { gigabyte, megabyte } from "../text/format";
import { command } from "../wire/connection";
import { maxInstanceDescription, maxInstanceName } from "../wire/limits";
import type { InstanceSettings } from "../wire/types";
import { FactorPolicy } from "./factors";

const modes = ["OPEN", "INVITE_ONLY", "CLOSED"] as const;

/** The page with the general settings of the server. */
export function General() {
  const settings = useRead("settings", "instance.settings", {});
  return (
    <>
      <PageHead title={text.instance.settings} />
      {settings.value ? <SettingsForm settings={settings.value} /> : <LoadError of={settings} />}
      {settings.value && <FactorPolicy />}
    </>
  );
}

function SettingsForm({ settings }: { settings: InstanceSettings }) {
  const [mode, setMode] = useState(settings.registrationMode);
  const [memberInvites, setMemberInvites] = useState(settings.memberInvites);
  const [messageRetentionDays, setMessageRetentionDays] = useState(settings.messageRetentionDays);
  const [fileRetentionDays, setFileRetentionDays] = useState(settings.fileRetentionDays);
  const [logRetentionDays, setLogRetentionDays] = useState(settings.logRetentionDays);
  const isReadOnly = !mayOnServer("UPDATE_INSTANCE_SETTINGS");
  // The fields show rounded sizes. A size that the user does not change keeps its exact value.
  const quota = String(Math.round(settings.defaultStorageQuotaBytes / gigabyte));
  const largest = String(Math.round(settings.maxFileSizeBytes / megabyte));
  const save = async (values: Values) => {
    const { name, registrationMode, maxFileSizeBytes } = await command("instance.update", {
      name: values.name?.trim(),
      description: values.description,
      registrationMode: mode,
      memberInvites,
      defaultStorageQuotaBytes: values.quota === quota ? undefined : Math.round(Number(values.quota) * gigabyte),
      maxFileSizeBytes: values.largest === largest ? undefined : Number(values.largest) * megabyte,
      messageRetentionDays,
      fileRetentionDays,
      logRetentionDays,
    });
    instance.value = {
      ...instance.value,
      name,
      registrationMode,
      memberInvites,
      maxFileSizeBytes,
      messageRetentionDays: messageRetentionDays ?? undefined,
    };
    toast(text.form.saved);
  };
  return (
    <Form submit={save}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="name"
            label={text.instance.name}
            error={errors.name}
            defaultValue={settings.name}
            disabled={isReadOnly}
            required
            maxLength={maxInstanceName}
          />
          <TextArea
            name="description"
            label={text.instance.description}
            error={errors.description}
            defaultValue={settings.description ?? ""}
            disabled={isReadOnly}
            rows={3}
            maxLength={maxInstanceDescription}
          />
          <SelectField
            label={text.instance.mode}
            hint={text.instance.modeHints[mode]}
            options={modes.map((value) => ({ value, name: text.instance.modes[value] }))}
            value={mode}
            onChange={setMode}
            disabled={isReadOnly}
          />
          {mode === "INVITE_ONLY" && (
            <Rows>
              <SwitchRow
                label={text.instance.memberInvites}
                hint={text.instance.memberInvitesHint}
                checked={memberInvites}
                onChange={setMemberInvites}
                disabled={isReadOnly}
              />
            </Rows>
          )}
          <TextField
            name="quota"
            type="number"
            label={text.instance.quota}
            hint={text.instance.quotaHint}
            error={errors.quota ?? errors.defaultStorageQuotaBytes}
            defaultValue={quota}
            end="GB"
            min={0}
            step="any"
            disabled={isReadOnly}
            required
          />
          <TextField
            name="largest"
            type="number"
            label={text.instance.largest}
            error={errors.largest ?? errors.maxFileSizeBytes}
            defaultValue={largest}
            end="MB"
            min={1}
            max={1024}
            disabled={isReadOnly}
            required
          />
          <Period
            label={text.instance.keepMessages}
            hint={text.instance.keepMessagesHint}
            endless={text.instance.forEver}
            value={messageRetentionDays}
            onChange={setMessageRetentionDays}
            disabled={isReadOnly}
          />
          <Period
            label={text.instance.keepFiles}
            hint={text.instance.keepFilesHint}
            endless={text.instance.withMessages}
            value={fileRetentionDays}
            onChange={setFileRetentionDays}
            disabled={isReadOnly}
          />
          <Period
            label={text.instance.keepLogs}
            hint={text.instance.keepLogsHint}
            endless={text.instance.forEver}
            value={logRetentionDays}
            onChange={setLogRetentionDays}
            disabled={isReadOnly}
          />
          {!isReadOnly && (
            <FormActions>
              <Button type="submit" kind="primary" disabled={busy}>
                {text.common.save}
              </Button>
            </FormActions>
          )}
        </>
      )}
    </Form>
  );
}
