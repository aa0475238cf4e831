import { signal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Failure } from "../sdk/failure";
import { isInCall } from "../state/call";
import { text } from "../text";
import { Boundary } from "./boundary";
import { Button } from "./button";
import { Centered } from "./centered";
import { loadCode } from "./code";
import { focusNewScreen } from "./page-focus";

/** Without a connection, the client tries again after this time, in ms. */
const retryMs = 2000;

/** Returns a screen whose code loads when it is shown for the first time. */
export function onDemand<P extends object>(load: () => Promise<ComponentType<P>>) {
  const loaded = signal<ComponentType<P>>();
  return (props: P) => {
    const Screen = loaded.value;
    const [failure, setFailure] = useState<Failure>();
    useEffect(() => {
      if (Screen || (failure && failure.code !== "offline")) return;
      const attempt = () =>
        loadCode(load).then((component) => {
          loaded.value = component;
        }, setFailure);
      if (!failure) return void attempt();
      const timer = setTimeout(attempt, retryMs);
      return () => clearTimeout(timer);
    }, [failure]);
    useEffect(() => Screen && focusNewScreen(), [Screen]);
    if (!Screen) return failure ? <Unavailable failure={failure} /> : null;
    return (
      <Boundary>
        <Screen {...props} />
      </Boundary>
    );
  };
}

export const newVersionNote = () => (isInCall.value ? text.trouble.newVersionInCall : text.trouble.newVersion);

const GoBack = () => history.length > 1 && <Button onClick={() => history.back()}>{text.trouble.goBack}</Button>;

function Unavailable({ failure }: { failure: Failure }) {
  if (failure.code !== "offline")
    return (
      <Centered>
        <p>{newVersionNote()}</p>
        <Button onClick={() => location.reload()}>{text.trouble.reload}</Button>
        <GoBack />
      </Centered>
    );
  return (
    <Centered>
      <h1>{navigator.onLine ? text.trouble.noAnswer : text.trouble.offline}</h1>
      <p role="status">{text.trouble.unreachable}</p>
      <GoBack />
    </Centered>
  );
}
