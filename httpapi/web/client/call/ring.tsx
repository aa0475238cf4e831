import { Pencil, Phone, PhoneOff, Video, X } from "lucide";
import { render } from "preact";
import { Avatar } from "../parts/avatar";
import { OverlayBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { isGroupDM } from "../state/group";
import { sendMessage } from "../state/outbox";
import { go, pathOf } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { clock } from "../text/format";
import { rich } from "../text/rich";
import "./answer"; // follows a call from its start, in case the user joins it
import { Clock } from "./clock";
import { decline, type Ring, removeRing, rings } from "./incoming";
import { joinAndOpen } from "./join";
import * as css from "./ring.module.css";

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
  const callFrom = isGroupDM(groupId) ? text.call.groupCallFrom : text.call.callFrom;
  return (
    <section class={css.ring} role="alertdialog" aria-label={callFrom(nameOf(starter))}>
      <header class={css.who}>
        <span class={css.waves}>
          <Avatar user={starter} size="message" />
        </span>
        <span class={css.names}>
          <b>{nameOf(starter)}</b>
          <small>{isGroupDM(groupId) ? text.call.callsGroup : text.call.callsYou}</small>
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
  const missed = isGroupDM(groupId) ? text.call.missedInGroup : text.call.missed;
  return (
    <section class={css.ring} role="status">
      <header class={css.who}>
        <Avatar user={starter} size="message" />
        <span class={css.names}>
          <b>{nameOf(starter)}</b>
          <small>{rich((slot) => missed(slot(<time>{clock(new Date(ring.since).toISOString())}</time>)))}</small>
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
