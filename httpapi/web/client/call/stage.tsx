import { Clapperboard, History, Phone, Volume2 } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Nest } from "../parts/bird";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { useKeptFocus } from "../parts/kept-focus";
import { onDemand } from "../parts/on-demand";
import { type Call, call, callers, joinFailure, soundBlocked } from "../state/call";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { go, pathOf } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import { CallState } from "./bar";
import { HideChat, ShowChat } from "./chat-switch";
import { Controls } from "./controls";
import { Gallery } from "./gallery";
import { Hands } from "./hands";
import { allowSound } from "./join";
import { raisedHands } from "./moderated";
import { Ping } from "./ping";
import { placeName } from "./place";
import { cutting, replay } from "./replay";
import * as css from "./stage.module.css";

const Cut = onDemand(async () => (await import("./cut")).Cut); // it needs hls.js

/** The page of the current call, with the videos and shared screens. */
export function Stage() {
  const current = call.value;
  useLeavePage(current);
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that opened this page may be gone.
  useEffect(() => {
    if (document.activeElement === document.body) heading.current?.focus();
  }, []);
  if (!current) return <NoCall />;
  if (cutting.value) return <Cut />;
  const group = current.where.kind === "group";
  return (
    <>
      <header class={css.head}>
        <h1 ref={heading} tabIndex={-1}>
          <Icon of={group ? Phone : Volume2} />
          <span dir="auto">{placeName(current)}</span>
        </h1>
        <p>
          <Topic of={current} />
        </p>
        <Tools>
          <ShowChat of={current} />
        </Tools>
      </header>
      <CallView of={current} />
    </>
  );
}

/** The current call on the page of its voice channel. */
export const StageBesideChat = ({ of }: { of: Call }) => (
  <>
    <div class={css.toolbar}>
      <Topic of={of} />
      <Tools>
        <HideChat />
      </Tools>
    </div>
    <CallView of={of} />
  </>
);

const Tools = ({ children }: { children: ComponentChildren }) => (
  <div class={css.tools}>
    <Ping />
    {replay.value !== "off" && (
      <span class={css.replay} title={text.call.replayOn}>
        <Icon of={History} />
        <span>{text.call.replayOn}</span>
      </span>
    )}
    <IconButton icon={Clapperboard} label={text.call.toClips} onClick={() => go("/clips")} />
    {children}
  </div>
);

function CallView({ of: current }: { of: Call }) {
  return (
    <div class={css.call} {...useKeptFocus<HTMLDivElement>()}>
      <Gallery />
      {callers.value.length < 2 && (
        <p class={css.alone}>
          <CallState of={current} />
        </p>
      )}
      <Hands hands={raisedHands()} />
      {soundBlocked.value && (
        <p class={css.note}>
          {text.call.allowSound}
          <Button kind="primary" size="small" onClick={allowSound}>
            {text.call.hear}
          </Button>
        </p>
      )}
      <Controls />
    </div>
  );
}

/** When the call ends, this opens its community or direct messages. */
function useLeavePage(current: Call | undefined) {
  const previousCall = useRef(current);
  const hasFailed = !!joinFailure.value;
  useEffect(() => {
    if (hasFailed) return; // leaving would close the dialog that says why
    const { where, community } = previousCall.current ?? {};
    previousCall.current = current;
    if (current || !where) return;
    go(community ? pathOf.community(community) : pathOf.group(where.id), { replace: true });
  }, [current, hasFailed]);
}

const NoCall = () => (
  <div class={css.none}>
    <Nest />
    <h1>{text.call.noCall}</h1>
    <p>{text.call.noCallText}</p>
  </div>
);

/** Who shares a screen, or else the state of the call. */
function Topic({ of }: { of: Call }) {
  const presenter = callers.value.find(({ id, sharing }) => sharing && id !== me.value?.id);
  if (!presenter || of.state !== "connected") return <CallState of={of} />;
  return <span>{text.call.shares(nameIn(of.community, userOf(presenter.id)))}</span>;
}
