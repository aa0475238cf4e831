import { TextField } from "../parts/field";
import { maxImportSecret } from "../sdk/limits";
import type { CreateSemaphoreImport } from "../sdk/types";
import { text } from "../text";

/** What the server needs to read an old Semaphore server. */
export type OldServer = Required<Pick<CreateSemaphoreImport, "databaseUrl" | "refreshSecret">>;

export const noServer: OldServer = { databaseUrl: "", refreshSecret: "" };

// The URL contains a password, so the browser must neither store nor check these fields.
const secret = { maxLength: maxImportSecret, autocomplete: "off", autocapitalize: "none", spellcheck: false };

interface Props {
  value: OldServer;
  /** What is wrong with the URL. */
  error?: string;
  onChange: (value: OldServer) => void;
}

/** Fields for settings of a Semaphore server. */
export const OldServerFields = ({ value, error, onChange }: Props) => (
  <>
    <TextField
      {...secret}
      name="databaseUrl"
      label={text.imports.databaseUrl}
      hint={text.imports.databaseUrlHint}
      error={error}
      placeholder="postgresql://user:password@localhost:5432/semaphore"
      value={value.databaseUrl}
      onInput={(event) => onChange({ ...value, databaseUrl: event.currentTarget.value })}
    />
    <TextField
      {...secret}
      name="refreshSecret"
      label={text.imports.refreshSecret}
      hint={text.imports.refreshSecretHint}
      value={value.refreshSecret ?? ""}
      onInput={(event) => onChange({ ...value, refreshSecret: event.currentTarget.value })}
    />
  </>
);
