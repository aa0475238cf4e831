import { Clock, CloudOff, WifiOff } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Mark } from "../parts/bird";
import { Button } from "../parts/button";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { useSecondsUntil } from "../parts/use-seconds-until";
import { isLogoutPending } from "../state/me";
import { outbox } from "../state/outbox";
import { text } from "../text";
import { connectionState, retryAt, retryNow } from "../wire/connection";
import { proxyFault } from "../wire/handshake";
import { latestRefusal } from "../wire/refusal";
import * as css from "./trouble.module.css";

/** The bar appears only after this time without a connection, in ms. */
const barDelay = 1500;

/** Says that there is no connection or that the server refuses requests, and when the client tries again. */
export function ConnectionBar({ floating }: { floating?: boolean }) {
  const refusal = latestRefusal.value;
  const isBroken = !!refusal || connectionState.value === "waiting" || connectionState.value === "connecting";
  const [shown, setShown] = useState(false);
  useEffect(() => {
    if (!isBroken) return setShown(false);
    const delay = setTimeout(() => setShown(true), barDelay);
    return () => clearTimeout(delay);
  }, [isBroken]);
  if (!shown || !isBroken) return null;
  const classes = floating ? `${css.bar} ${css.floating}` : css.bar;
  if (refusal)
    return (
      <div class={classes}>
        <Icon of={Clock} />
        <p role="status">
          <b>{text.trouble.refusals[refusal.reason]}</b> <span>{text.trouble.willRetry}</span>
        </p>
        <NextTry at={refusal.retryAt} />
      </div>
    );
  const waiting = outbox.value.filter(({ state }) => state !== "refused").length;
  const online = navigator.onLine;
  return (
    <div class={classes}>
      <Icon of={online ? CloudOff : WifiOff} />
      <p role="status">
        {proxyFault.value ? (
          <>
            <b>{text.trouble.noWebSockets}</b> <span>{text.trouble.proxyFaults[proxyFault.value]}</span>{" "}
            <HelpLink to="proxy#websockets" />
          </>
        ) : (
          <>
            <b>{online ? text.trouble.noAnswer : text.trouble.offline}</b>{" "}
            <span>{waiting ? text.trouble.waiting(waiting) : text.trouble.nothingWaiting}</span>
          </>
        )}
      </p>
      <NextTry at={connectionState.value === "waiting" ? retryAt.value : 0} afterward={text.trouble.reconnecting} />
      <Button size="small" disabled={connectionState.value !== "waiting"} onClick={retryNow}>
        {text.trouble.tryNow}
      </Button>
    </div>
  );
}

/** Counts down until the client tries again. Screen readers do not announce it. */
function NextTry({ at, afterward }: { at: number; afterward?: string }) {
  const seconds = useSecondsUntil(at);
  return <span class={css.next}>{seconds > 0 ? text.trouble.nextTry(seconds) : afterward}</span>;
}

/**
 * Replaces the whole page if the server has not answered since the page was opened. The client tries again by itself.
 */
export function Unreachable() {
  const refusal = latestRefusal.value;
  if (refusal)
    return (
      <main class={css.page}>
        <Mark />
        <h1>{text.trouble.refusals[refusal.reason]}</h1>
        <p role="status">{text.trouble.willRetry}</p>
        <NextTry at={refusal.retryAt} />
      </main>
    );
  return (
    <main class={css.page}>
      <Mark />
      <h1>{navigator.onLine ? text.trouble.noAnswer : text.trouble.offline}</h1>
      <p role="status">{isLogoutPending() ? text.trouble.loggedOut : text.trouble.unreachable}</p>
      <Button onClick={() => location.reload()}>{text.trouble.tryNow}</Button>
    </main>
  );
}

/** Shown until the client knows whether a user is logged in. The styles delay it, because this is usually fast. */
export const Starting = () => (
  <main class={css.starting}>
    <Mark />
    <p class="hidden" role="status">
      {text.loading.starting}
    </p>
  </main>
);
