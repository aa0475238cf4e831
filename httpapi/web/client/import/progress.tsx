import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import type { Import, StartImport } from "../sdk/types";
import { withFreshLogin } from "../settings/reauthenticate";
import { imports, isRunning, startImport } from "../state/import";
import { text } from "../text";
import { explain } from "../text/failure";
import { number, percent } from "../text/format";
import { AfterTrash } from "./deleted";
import * as css from "./entry.module.css";
import { isContent, kindName } from "./kind";
import { noServer, OldServerFields } from "./old-server-fields";
import { type Consent, PermissionQuestion } from "./permission-review";
import { titleOf } from "./platform";
import { PredictedReasons, Warnings } from "./preview";
import { roughly } from "./time";
import { TokenField } from "./token-field";

/** What the server does with an export, and how long it still takes. */
export function Running({ entry }: { entry: Import }) {
  const { progress } = entry;
  const mustWait = imports.value?.some((other) => other.id !== entry.id && isRunning(other));
  if (!progress) return <p class={css.note}>{mustWait ? text.imports.queued : text.common.loading}</p>;
  const { phase, share, totalShare, waitSeconds } = progress;
  const secondsLeft = totalShare ? progress.totalSecondsLeft : progress.secondsLeft;
  const { moving } = text.imports;
  return (
    <>
      <progress class={css.progress} max={1} value={totalShare ?? share} aria-label={titleOf(entry)} />
      <p class={css.note}>
        {text.imports.phases[phase](percent(share))}
        {!!totalShare && ` · ${moving.overall(percent(totalShare))}`}
        {!!secondsLeft && !waitSeconds && ` · ${text.imports.left(roughly(secondsLeft))}`}
      </p>
      {!!waitSeconds && <p>{moving.waiting(roughly(waitSeconds))}</p>}
      {entry.discord?.history && (phase === "REACTIONS" || phase === "FILES") && <p>{moving.readable}</p>}
    </>
  );
}

/** What the export has, and the button that imports it. */
export function Ready({ entry: { id, found, preview } }: { entry: Import }) {
  const [consent, setConsent] = useState<Consent>({});
  const present = found?.filter(({ count }) => count > 0) ?? [];
  if (present.length === 0) return <p>{text.imports.empty}</p>;
  const start = (
    <Start id={id} request={consent} note={text.imports.backUp}>
      {text.imports.start}
    </Start>
  );
  return (
    <>
      {preview && <Warnings preview={preview} />}
      <dl class={css.found}>
        {present.filter(isContent).map(({ kind, count }) => (
          <div key={kind}>
            <dt>{kindName(kind)}</dt>
            <dd>{number(count)}</dd>
          </div>
        ))}
      </dl>
      {preview && <PredictedReasons preview={preview} />}
      {preview?.permissions && (
        <PermissionQuestion review={preview.permissions} consent={consent} onChange={setConsent} />
      )}
      {preview?.deleted ? <AfterTrash deleted={preview.deleted}>{start}</AfterTrash> : start}
    </>
  );
}

/** Why an import has failed. Its message is English, because it names what is wrong in the export. */
export function Stopped({ entry: { id, source, error, discord } }: { entry: Import }) {
  const [oldServer, setOldServer] = useState(noServer);
  const [token, setToken] = useState("");
  return (
    <>
      <p class={css.error} lang="en">
        {error}
      </p>
      {source === "semaphore" && <OldServerFields value={oldServer} onChange={setOldServer} />}
      {discord?.guildId && <TokenField onInput={(event) => setToken(event.currentTarget.value)} />}
      <Start id={id} request={{ ...oldServer, token }}>
        {text.common.retry}
      </Start>
    </>
  );
}

interface StartProps {
  id: string;
  request?: Omit<StartImport, "id">;
  note?: string;
  children: string;
}

function Start({ id, request, note, children }: StartProps) {
  const [isBusy, setIsBusy] = useState(false);
  const [failure, setFailure] = useState<unknown>();
  const mustWait = imports.value?.some(({ state }) => state === "IMPORTING");
  const start = () => {
    setIsBusy(true);
    setFailure(undefined);
    withFreshLogin(() => startImport(id, request))
      .catch(setFailure)
      .finally(() => setIsBusy(false));
  };
  return (
    <>
      <p class={css.start}>
        <Button kind="primary" disabled={isBusy || mustWait} onClick={start}>
          {children}
        </Button>
        {(mustWait || note) && <small>{mustWait ? text.imports.mustWait : note}</small>}
      </p>
      {failure !== undefined && (
        <p class={css.error} role="alert">
          {explain(failure)}
        </p>
      )}
    </>
  );
}
