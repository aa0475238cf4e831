import { signal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import { isDisconnected, loader } from "../state/loader";
import { isRefusal, Loadable } from "../state/resource";
import { text } from "../text";
import { explain } from "../text/failure";
import { Button } from "./button";
import * as css from "./load-error.module.css";

export type Failing = Pick<Loadable<unknown>, "subject" | "failure" | "retry">;

/** What has a LoadError on the page. */
const shownInPlace = signal<readonly Failing[]>([]);

/** Says in the place of something that it waits for the connection, or that it couldn't be loaded, with a retry. */
export function LoadError({ of: loadable }: { of: Failing }) {
  const { failure } = loadable;
  useLayoutEffect(() => {
    if (!failure) return;
    shownInPlace.value = [...shownInPlace.peek(), loadable];
    return () => {
      shownInPlace.value = shownInPlace.peek().filter((other) => other !== loadable);
    };
  }, [loadable, failure]);
  const isMissing = loadable instanceof Loadable && !loadable.isCurrent && loadable.peek() === undefined;
  if (!failure) return isMissing && isDisconnected.value ? <WaitingNote /> : null;
  const hasReason = isRefusal(failure) || failure.errorCode === "UPGRADE_IN_PROGRESS";
  const message = `${couldNotLoad([loadable])} ${hasReason ? explain(failure) : ""}`;
  return <ErrorNote message={message} onRetry={() => loadable.retry()} />;
}

/** Names everything else that the page needs and that couldn't be loaded, such as the user's permissions. */
export function LoadErrorBar() {
  const failed = loader.failed.value.filter((loadable) => !shownInPlace.value.includes(loadable));
  if (failed.length === 0) return null;
  const retry = () => {
    for (const loadable of failed) loadable.retry();
  };
  return <ErrorNote class={css.bar} message={couldNotLoad(failed)} onRetry={retry} />;
}

const couldNotLoad = (failed: Failing[]) =>
  [...new Set(failed.map(({ subject }) => text.loading.failed[subject]))].join(" ");

const WaitingNote = () => (
  <div class={css.note} role="status">
    {text.trouble.unreachable}
  </div>
);

export const ErrorNote = (props: { message: string; onRetry: () => void; class?: string }) => (
  <div class={`${css.note} ${props.class ?? ""}`} role="alert">
    {props.message}
    <Button size="small" onClick={props.onRetry}>
      {text.common.retry}
    </Button>
  </div>
);
