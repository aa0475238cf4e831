import { signal } from "@preact/signals";
import { Pencil, Phone, PhoneOff, Video, X } from "lucide";
import { render } from "preact";
import { Avatar } from "../parts/avatar";
import { OverlayBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { isBlocked } from "../state/block";
import { call } from "../state/call";
import { me } from "../state/me";
import { sendMessage } from "../state/outbox";
import { go, pathOf } from "../state/route";
import { isSilenced } from "../state/silence";
import { nameOf } from "../state/user";
import { text } from "../text";
import { clock } from "../text/format";
import { command, on } from "../wire/connection";
import type { CallStarted } from "../wire/types";
import "./answer"; // follows a call from its start, in case the user joins it
import { Clock } from "./clock";
import { joinAndOpen } from "./join";
import * as css from "./ring.module.css";
import { playRing, ringsForMs } from "./tone";

interface Ring extends CallStarted {
  since: number;
  /** Whether the call has stopped ringing without an answer. */
  missed: boolean;
}

/** The incoming calls in direct messages that ring, and those that the user has missed. */
const rings = signal<readonly Ring[]>([]);
/** The functions that stop the sound of each ringing call. */
const stopSound = new Map<string, () => void>();

/** Shows an incoming call, on any page of the client. */
function ring(started: CallStarted) {
  const { dmGroupId } = started;
  if (call.peek()?.where.id === dmGroupId || isBlocked(started.startedBy)) return;
  removeRing(dmGroupId);
  const incoming = { ...started, since: Date.now(), missed: false };
  rings.value = [...rings.value, incoming];
  if (!isSilenced(dmGroupId)) stopSound.set(dmGroupId, playRing());
  setTimeout(() => rings.value.includes(incoming) && markMissed(dmGroupId), ringsForMs); // not a later call
}

/** Removes a call that was answered, declined or closed. */
function removeRing(groupId: string) {
  stopSoundOf(groupId);
  rings.value = rings.value.filter(({ dmGroupId }) => dmGroupId !== groupId);
}

/** Declines a call. It stops ringing on all devices of the user, and the caller is informed. */
function decline(groupId: string) {
  removeRing(groupId);
  command("voice.declineGroup", { dmGroupId: groupId }).catch(() => undefined); // the call ends soon anyway
}

/** Marks a call as missed, and stops its sound. */
function markMissed(groupId: string) {
  stopSoundOf(groupId);
  rings.value = rings.value.map((ring) => (ring.dmGroupId === groupId ? { ...ring, missed: true } : ring));
}

/** Stops the sound of an incoming call. */
function stopSoundOf(groupId: string) {
  stopSound.get(groupId)?.();
  stopSound.delete(groupId);
}

on("dmVoiceCallStarted", (started) => {
  if (started.startedBy !== me.peek()?.id) ring(started);
});
on("dmVoiceUserLeft", ({ dmGroupId, userId }) => {
  if (rings.value.some((ring) => ring.dmGroupId === dmGroupId && ring.startedBy === userId)) markMissed(dmGroupId);
});
on("dmVoiceUserJoined", ({ dmGroupId, user }) => {
  if (user.id === me.peek()?.id) removeRing(dmGroupId); // answered here or on another device
});
on("dmVoiceCallDeclined", ({ dmGroupId, userId }) => {
  if (userId === me.peek()?.id) removeRing(dmGroupId);
});
call.subscribe((current) => {
  if (current) removeRing(current.where.id);
});

const Rings = () => (
  <div class={css.rings}>
    {rings.value.map((ring) =>
      ring.missed ? <MissedCall key={ring.dmGroupId} ring={ring} /> : <IncomingCall key={ring.dmGroupId} ring={ring} />,
    )}
  </div>
);

function IncomingCall({ ring }: { ring: Ring }) {
  const { dmGroupId: groupId, starter } = ring;
  const reply = (message: string) => {
    sendMessage({ kind: "group", id: groupId }, [{ type: "PLAINTEXT", text: message }]);
    decline(groupId);
  };
  return (
    <section class={css.ring} role="alertdialog" aria-label={`${nameOf(starter)} ${text.call.callsYou}`}>
      <header class={css.who}>
        <span class={css.waves}>
          <Avatar user={starter} size="message" />
        </span>
        <span class={css.names}>
          <b>{nameOf(starter)}</b>
          <small>{text.call.callsYou}</small>
        </span>
        <Clock since={ring.since} />
      </header>
      <div class={css.actions}>
        <Button icon={PhoneOff} onClick={() => decline(groupId)}>
          {text.call.decline}
        </Button>
        <Button
          aria-label={text.call.answerWithCamera}
          title={text.call.answerWithCamera}
          onClick={() => joinAndOpen(groupId, { camera: true })}
        >
          <Icon of={Video} />
        </Button>
        <Button kind="primary" icon={Phone} onClick={() => joinAndOpen(groupId)}>
          {text.call.answer}
        </Button>
      </div>
      <div class={css.replies}>
        {[text.call.soon, text.call.later].map((message) => (
          <button key={message} type="button" onClick={() => reply(message)}>
            {message}
          </button>
        ))}
        <button
          type="button"
          aria-label={text.call.writeElse}
          title={text.call.writeElse}
          onClick={() => {
            removeRing(groupId);
            go(pathOf.group(groupId));
          }}
        >
          <Icon of={Pencil} />
        </button>
      </div>
    </section>
  );
}

function MissedCall({ ring }: { ring: Ring }) {
  const { dmGroupId: groupId, starter } = ring;
  return (
    <section class={css.ring} role="status">
      <header class={css.who}>
        <Avatar user={starter} size="message" />
        <span class={css.names}>
          <b>{nameOf(starter)}</b>
          <small>
            {text.call.missed}, <time>{clock(new Date(ring.since).toISOString())}</time>
          </small>
        </span>
        <Button size="small" icon={Phone} onClick={() => joinAndOpen(groupId)}>
          {text.call.callBack}
        </Button>
        <IconButton icon={X} label={text.common.close} onClick={() => removeRing(groupId)} />
      </header>
    </section>
  );
}

render(
  <OverlayBoundary>
    <Rings />
  </OverlayBoundary>,
  document.body.appendChild(document.createElement("div")),
);
