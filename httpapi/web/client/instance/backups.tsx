import { Download } from "lucide";
import { useEffect } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { HelpLink } from "../parts/help-link";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { Backup, BackupStatus, FormerBackups } from "../sdk/types";
import { downloadArchive } from "../settings/download";
import { Heading } from "../settings/heading";
import { confirmed, withFreshLogin } from "../settings/reauthenticate";
import { PageHead } from "../settings/table";
import { text } from "../text";
import { ago, moment } from "../text/format";
import { command, read } from "../wire/connection";
import { rest } from "../wire/rest";
import { backupHealth, backupWarning } from "./storage-bar";
import { Warning } from "./storage-warnings";

interface Props {
  status: BackupStatus;
  onChange: (status: BackupStatus) => void;
}

/** The page on which owners check, start and download backups. */
export function Backups() {
  const loaded = useRead("settings", "backup.status", {});
  const status = loaded.value;
  const isRunning = !!status?.lastAttempt?.isRunning;
  useEffect(() => {
    const timer = setInterval(() => document.hidden || loaded.retry(), isRunning ? 2000 : 15_000);
    return () => clearInterval(timer);
  }, [loaded, isRunning]);
  useEffect(() => {
    if (status) backupHealth.value = status.health;
  }, [status]);
  const onChange = (changed: BackupStatus) => loaded.set(changed);
  return (
    <>
      <PageHead title={text.backup.title} note={text.backup.note}>
        {status?.destination && (
          <Button
            kind="primary"
            aria-disabled={isRunning}
            onClick={() => withFreshLogin(() => command("backup.start", {})).then(onChange, toastFailure)}
          >
            {isRunning ? text.backup.running : text.backup.backUpNow}
          </Button>
        )}
      </PageHead>
      {status ? (
        <>
          <Warnings {...status} />
          <Summary status={status} onChange={onChange} />
          {(status.stored.length > 0 || (status.isDataFolder && status.otherSeries > 0)) && (
            <Stored status={status} onChange={onChange} />
          )}
          {status.former.length > 0 && <Former status={status} onChange={onChange} />}
          <p class={page.section}>
            <span>
              {text.backup.restoreNote}{" "}
              {status.stored.some((backup) => backup.isEncrypted) && (
                <>
                  {text.backup.restoreEncrypted} <code>rookery restore --identity FILE SOURCE</code>{" "}
                </>
              )}
              <HelpLink to="backup#restore" />
            </span>
          </p>
        </>
      ) : (
        <LoadError of={loaded} />
      )}
    </>
  );
}

function Warnings(status: BackupStatus) {
  const { health, destinationProblem, lastAttempt, isCopy, isDataFolder, lacksUploads, nextAt, stored } = status;
  const words = text.backup;
  const warning = backupWarning(lastAttempt?.error && health !== "OFF" ? "FAILED" : health);
  return (
    <>
      {destinationProblem && (
        <Warning title={words.unusable} help="backup#failures">
          {words.unusableHint} <code>{destinationProblem}</code>
        </Warning>
      )}
      {warning && !destinationProblem && (
        <Warning title={warning} help="backup#failures">
          {lastAttempt?.error ? <code>{lastAttempt.error}</code> : words.atRisk}
        </Warning>
      )}
      {isCopy && (
        <Warning title={words.copy} help="backup#test-copies">
          {words.copyHint} <code>rookery end-copy</code>
        </Warning>
      )}
      {isDataFolder && (nextAt || stored.length > 0) && (
        <Warning title={lacksUploads ? words.lacksUploads : words.sameDisk} help="backup#scheduled-backups">
          {lacksUploads ? words.lacksUploadsHint : words.sameDiskHint} <code>--backup-to</code>
        </Warning>
      )}
    </>
  );
}

const describe = (lead: string, { kind, isEncrypted, files, missingFiles }: Backup) =>
  [
    lead,
    text.backup.kinds[kind],
    isEncrypted && text.backup.encrypted,
    missingFiles > 0 && text.backup.missingFiles({ missing: missingFiles, total: files }),
  ]
    .filter(Boolean)
    .join(" · ");

async function download() {
  await confirmed(() => read("backup.checkDownload", {}));
  await downloadArchive("/api/instance/backups/download", "rookery.tar.zst");
}

function Summary({ status, onChange }: Props) {
  const words = text.backup;
  const { lastSuccess, nextAt, keepWeekly: weekly, keepMonthly: monthly } = status;
  const next = nextAt && words.next({ time: moment(nextAt), count: status.keep });
  const schedule = async (enabled: boolean) => {
    onChange({ ...status }); // the switch moves when the server has agreed
    onChange(await confirmed(() => command("backup.schedule", { enabled })));
  };
  return (
    <Rows>
      <Row
        title={words.last}
        hint={lastSuccess ? describe(ago(lastSuccess.startedAt), lastSuccess) : words.noBackups}
      />
      {status.isDataFolder ? (
        <SwitchRow
          label={words.schedule}
          hint={next || words.disabled}
          checked={!!nextAt}
          onChange={(enabled) => schedule(enabled).catch(toastFailure)}
        />
      ) : (
        !status.isCopy && <Row title={words.schedule} hint={next || words.noDestination} />
      )}
      {nextAt && weekly + monthly > 0 && <Row title={words.older} hint={words.olderHint({ weekly, monthly })} />}
      {status.destination && (
        <>
          <Row title={words.destination} hint={status.destination} />
          <Row title={words.encryption} hint={status.isEncrypted ? words.encryptionOn : words.encryptionOff} />
        </>
      )}
      {status.stored[0] && <Check {...status.stored[0]} />}
      {status.otherSeries > 0 && <Row title={words.others} hint={words.othersHint} />}
      {status.health !== "OFF" && (
        <Row title={words.downloadTitle} hint={words.downloadHint}>
          <Button icon={Download} onClick={() => download().catch(toastFailure)}>
            {words.download}
          </Button>
        </Row>
      )}
      <Keys status={status} onChange={onChange} />
    </Rows>
  );
}

function Check({ checkedFiles: checked, repairedFiles: repaired, damagedFiles: damaged }: Backup) {
  if (checked === 0) return null;
  return <Row title={text.backup.check} hint={text.backup.checkResult({ checked, repaired, damaged })} />;
}

function Keys({ status: { keyId }, onChange }: Props) {
  const words = text.backup.keys;
  const action = async () => {
    // Not over the socket, which the server closes before it answers.
    onChange(await confirmed(() => rest<BackupStatus>("POST", "/api/instance/backups/replace-keys", { keyId })));
    toast(words.replaced);
  };
  const ask = () => openConfirm({ title: words.question, note: words.note, button: words.replace, action });
  return (
    <Row title={words.title} hint={words.hint}>
      <Button onClick={ask}>{words.replace}</Button>
    </Row>
  );
}

function Stored({ status, onChange }: Props) {
  const words = text.backup;
  const action = () => confirmed(() => command("backup.deleteAll", {})).then(onChange);
  const ask = () => openConfirm({ title: words.deleteTitle, note: words.deleteNote, button: words.deleteAll, action });
  return (
    <>
      <Heading>{words.stored}</Heading>
      <Rows>
        {status.stored.map((backup) => (
          <Row key={backup.name} title={moment(backup.startedAt)} hint={describe(backup.name, backup)} />
        ))}
        {status.isDataFolder && (
          <Row title={words.freeSpace} hint={words.freeSpaceHint}>
            <Button onClick={ask}>{words.deleteAll}</Button>
          </Row>
        )}
      </Rows>
    </>
  );
}

function Former({ status, onChange }: Props) {
  const words = text.backup.former;
  const action = () => confirmed(() => command("backup.deleteAll", {})).then(onChange);
  const ask = () => openConfirm({ title: words.question, note: words.deleteNote, button: words.delete, action });
  return (
    <>
      <Heading>{words.title}</Heading>
      <div class={page.toolbar}>
        <p class={page.lead}>
          {words.note} <HelpLink to="backup#former-destinations" />
        </p>
      </div>
      <Rows>
        {status.former.map((former) => {
          const location = `${former.destination}/${former.folder}`;
          return (
            <Row key={location} title={location} hint={<FormerHint {...former} />}>
              {former.isOwn && former.isDataFolder && <Button onClick={ask}>{words.delete}</Button>}
            </Row>
          );
        })}
      </Rows>
    </>
  );
}

function FormerHint({ destination, names, isOwn, isDataFolder }: FormerBackups) {
  const words = text.backup.former;
  return (
    <>
      {words.summary({ number: names.length, name: names.at(-1) ?? "–" })}
      <br />
      {!isOwn && words.foreign}
      {isOwn && !isDataFolder && (
        <>
          {words.command} <code>rookery backup delete {destination}</code>
        </>
      )}
    </>
  );
}
