import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { LocalLinkWarning } from "../parts/local-link-warning";
import { SelectField } from "../parts/select";
import type { Failure } from "../sdk/failure";
import type { EmailStatus } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";
import { verbatim } from "./sso-roles";

const tlsModes = ["starttls", "tls", "none"] as const;

function explainMistake({ details }: Failure): Values {
  const mistakes: Values = text.email.mistakes;
  const field = details.brokenRules?.find(({ rule }) => rule === "isEmailSetting")?.field ?? "";
  const message = mistakes[field];
  return message ? { [field === "tls" ? "form" : field]: message } : {};
}

interface Props {
  status: EmailStatus;
  onSaved: () => void;
  onClose: () => void;
}

export function EmailSettingsDialog({ status, onSaved, onClose }: Props) {
  const saved = status.settings;
  const [tls, setTls] = useState(saved?.tls ?? "starttls");
  const edit = useEdit(saved ?? {});
  const suggestedUrl = saved?.publicUrl ?? location.origin;
  const save = async ({ host = "", port, username, password, from = "", publicUrl }: Values) => {
    await confirmed(() =>
      edit("email.saveSettings", { password }, { host, port: Number(port), tls, username, from, publicUrl }),
    );
    onSaved();
    onClose();
  };
  return (
    <Dialog title={saved ? text.email.edit : text.email.setUp} onClose={onClose} wide sticky>
      <Form submit={save} explainFields={explainMistake}>
        {({ errors, values, busy }) => {
          const field = (name: "host" | "port" | "username" | "from" | "publicUrl") => ({
            ...verbatim,
            name,
            error: errors[name],
            defaultValue: saved?.[name].toString(),
          });
          return (
            <>
              <TextField {...field("host")} label={text.email.server} placeholder="smtp.example.com" required />
              <SelectField
                label={text.email.tls}
                value={tls}
                onChange={setTls}
                options={tlsModes.map((value) => ({ value, name: text.email.tlsModes[value] }))}
              />
              <TextField {...field("port")} label={text.email.port} placeholder={text.email.usualPort} type="number" />
              <TextField {...field("username")} label={text.email.username} required={!!values.password} />
              <TextField
                type="password"
                name="password"
                label={text.email.password}
                hint={saved?.username ? text.email.keepPassword : undefined}
                error={errors.password}
                autocomplete="new-password"
              />
              <TextField {...field("from")} label={text.email.from} placeholder="Chat <chat@example.com>" required />
              {!status.publicUrl && (
                <>
                  <TextField
                    {...field("publicUrl")}
                    label={text.email.publicUrl}
                    defaultValue={suggestedUrl}
                    required
                  />
                  <LocalLinkWarning link={values.publicUrl ?? suggestedUrl} />
                </>
              )}
              <SubmitActions label={text.common.save} disabled={busy} onCancel={onClose} />
            </>
          );
        }}
      </Form>
    </Dialog>
  );
}
