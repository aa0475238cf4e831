import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { TextField } from "../parts/field";
import { FileDrop } from "../parts/file-drop";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { maxExportSize, maxImportName, maxImports } from "../sdk/limits";
import { imports } from "../state/import";
import {
  continueUpload,
  importDatabase,
  interruptedImportOf,
  looksLikeExport,
  uploadExport,
} from "../state/import-upload";
import { text } from "../text";
import { explain } from "../text/failure";
import { bytes } from "../text/format";
import * as css from "./new-import.module.css";
import { noServer, OldServerFields } from "./old-server-fields";
import { commands, type Platform } from "./platform";

/** Explains where the export of each platform comes from, and uploads it. */
export function NewImport({ platform }: { platform: Platform }) {
  const [name, setName] = useState("");
  const [isPublic, setIsPublic] = useState(false);
  const [oldServer, setOldServer] = useState(noServer);
  const [databaseError, setDatabaseError] = useState("");
  const [isConnecting, setIsConnecting] = useState(false);
  const [error, setError] = useState("");
  const command = commands[platform];

  const connect = async (file?: File) => {
    if (isConnecting) return;
    setIsConnecting(true);
    setDatabaseError("");
    try {
      await importDatabase(oldServer, file);
      setOldServer(noServer);
    } catch (reason) {
      setDatabaseError(explain(reason));
    }
    setIsConnecting(false);
  };
  const upload = async (files: File[]) => {
    const [file] = files;
    if (!file) return;
    const interrupted = interruptedImportOf(file);
    const problem = files.length > 1 ? text.imports.oneFile : !interrupted && (await problemOf(file, platform));
    setError(problem || "");
    if (problem) return;
    if (interrupted) return continueUpload(interrupted, file);
    if (platform === "semaphore") return connect(file);
    try {
      await uploadExport(file, { source: platform, name: name.trim(), public: platform === "discord" && isPublic });
      setName("");
    } catch (reason) {
      setError(explain(reason));
    }
  };

  return (
    <>
      <p class={css.about}>{text.imports.about[platform]}</p>
      {command && <CopyField label={text.imports.command} value={command} />}
      {platform === "slack" && (
        <TextField
          name="name"
          label={text.imports.communityName}
          hint={text.imports.communityNameHint}
          value={name}
          maxLength={maxImportName}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      )}
      {platform === "mattermost" && (
        <TextField
          name="name"
          label={text.imports.serverName}
          hint={text.imports.serverNameHint}
          value={name}
          maxLength={maxImportName}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      )}
      {platform === "discord" && (
        <Rows>
          <SwitchRow
            label={text.imports.isPublic}
            hint={text.imports.isPublicHint}
            checked={isPublic}
            onChange={setIsPublic}
          />
        </Rows>
      )}
      {platform === "semaphore" && (
        <>
          <ul class={css.effects}>
            {Object.values(text.imports.semaphoreEffects).map((effect) => (
              <li key={effect}>{effect}</li>
            ))}
          </ul>
          <OldServerFields value={oldServer} error={databaseError} onChange={setOldServer} />
          <p>{text.imports.oldFiles}</p>
        </>
      )}
      <FileDrop
        choose={text.imports.choose}
        orDrop={text.imports.orDrop}
        hint={text.imports.interruptions}
        error={error}
        onFiles={upload}
      />
      {platform === "semaphore" && (
        <p>
          <Button disabled={isConnecting} onClick={() => connect()}>
            {text.imports.withoutFiles}
          </Button>
        </p>
      )}
    </>
  );
}

/** Why a file can't be imported. The upload of a large file should not end with this. */
async function problemOf(file: File, platform: Platform): Promise<string | undefined> {
  const unfinished = imports.peek()?.filter(({ state }) => state !== "DONE") ?? [];
  if (unfinished.length >= maxImports) return text.imports.tooMany(unfinished.length);
  if (!(await looksLikeExport(file, platform))) return text.imports.noExport;
  if (file.size > maxExportSize) return text.imports.tooLarge(bytes(maxExportSize));
  return undefined;
}
