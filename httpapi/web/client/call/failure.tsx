import { batch, computed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { prompt } from "../parts/prompt";
import { toastFailure } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { type Call, call, cameraOn, joinFailure, muted, ownCaller, silenced } from "../state/call";
import { text } from "../text";
import { explain } from "../text/failure";
import { connectionState, notify } from "../wire/connection";
import { TestPanel } from "./connection-test";
import { ConnectFailure } from "./diagnosis";
import { join, leave } from "./join";
import { MuteButton } from "./keys";
import { explainProblem } from "./test-report";

joinFailure.subscribe((failure) => {
  if (!failure) return;
  const { attempt, reason } = failure;
  if (reason instanceof ConnectFailure) reportToOperator(attempt, reason);
  prompt(({ onClose }) => <JoinFailure failed={attempt} reason={reason} onClose={onClose} />)
    .catch(toastFailure)
    .finally(() => {
      if (joinFailure.value === failure) joinFailure.value = undefined;
    });
});

function explainJoinFailure(reason: unknown) {
  if (!reason) return text.connectionTest.needsHttps;
  if (reason instanceof ConnectFailure) return explainProblem(reason);
  const explanation = explain(reason);
  if ((reason as Failure).errorCode === "CALLS_NOT_CONFIGURED") return text.connectionTest.voiceOff;
  return explanation === text.trouble.forbidden ? text.connectionTest.noPermission : explanation;
}

/** Leaves a line in the server's log. */
function reportToOperator({ where, since }: Call, { problem, message }: ConnectFailure) {
  notify("voice.reportFailure", {
    errorClass: problem,
    message,
    durationMs: Date.now() - since,
    platform: "web",
    appVersion: "built-in",
    isDm: where.kind === "group",
    channelId: where.id,
  });
}

function retry({ where, community }: Call) {
  // In a batch, the call never appears to have ended, which would reset the user's choices.
  batch(() => {
    call.value = undefined;
    join(where, { communityId: community, camera: cameraOn.value }).catch(toastFailure);
  });
}

function JoinFailure({ failed, reason, onClose }: { failed: Call; reason: unknown; onClose: () => void }) {
  const isOver = joinFailure.value?.attempt !== failed;
  useEffect(() => {
    if (isOver) onClose();
  }, [isOver]);
  return (
    <FailureDialog
      title={text.connectionTest.joinFailed}
      message={explainJoinFailure(reason)}
      offersTest={reason instanceof ConnectFailure}
      onClose={onClose}
    >
      {isSecureContext && (
        <Button kind="primary" onClick={() => retry(failed)}>
          {text.common.retry}
        </Button>
      )}
    </FailureDialog>
  );
}

/** Long enough for a server to restart, and for a first attempt to fail with its own reason. */
const stalledAfterMs = 30_000;
/** Identifies the call while it isn't connected. */
const waitingCall = computed(() => (call.value?.state === "connected" ? undefined : call.value?.since));
let stalledTimer = 0;
waitingCall.subscribe((since) => {
  clearTimeout(stalledTimer);
  if (since) stalledTimer = setTimeout(showStalled, stalledAfterMs, since);
});

function showStalled(since: number) {
  prompt(({ onClose }) => <Stalled since={since} onClose={onClose} />).catch(toastFailure);
}

/** Media has its own connection, which can outlast that to the server. Only muting makes sure that no one hears the user. */
function explainStall(isOnline: boolean) {
  const { stalledMedia, stalledOffline, isMuted, mayBeHeard, mayBeSeen } = text.connectionTest;
  const sentences: string[] = [isOnline ? stalledMedia : stalledOffline];
  if (call.value?.state === "lost") {
    sentences.push(muted.value || silenced.value ? isMuted : mayBeHeard);
    if (cameraOn.value || ownCaller()?.sharing) sentences.push(mayBeSeen);
  }
  return sentences.join(" ");
}

/** The client keeps reconnecting behind this dialog, which closes when that succeeds. */
function Stalled({ since, onClose }: { since: number; onClose: () => void }) {
  const isOver = waitingCall.value !== since;
  const isOnline = connectionState.value === "online";
  useEffect(() => {
    if (isOver) onClose();
  }, [isOver]);
  return (
    <FailureDialog
      title={text.connectionTest.stalled}
      message={explainStall(isOnline)}
      offersTest={isOnline}
      onClose={onClose}
    >
      <MuteButton />
      <Button onClick={leave}>{text.connectionTest.leave}</Button>
      <Button kind="primary" onClick={() => call.value && retry(call.value)}>
        {text.common.retry}
      </Button>
    </FailureDialog>
  );
}

interface Props {
  title: string;
  message: string;
  offersTest: boolean;
  onClose: () => void;
  children: ComponentChildren;
}

function FailureDialog({ title, message, offersTest, onClose, children }: Props) {
  const [showsTest, setShowsTest] = useState(false);
  return (
    <Dialog title={title} onClose={onClose} sticky>
      <p role="alert">{message}</p>
      <DialogActions>
        {offersTest && <Button onClick={() => setShowsTest(true)}>{text.connectionTest.runTest}</Button>}
        {children}
      </DialogActions>
      {showsTest && (
        <Dialog title={text.connectionTest.test} onClose={() => setShowsTest(false)}>
          <TestPanel autostart />
        </Dialog>
      )}
    </Dialog>
  );
}
