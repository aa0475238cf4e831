import { signal } from "@preact/signals";
import { Pipeline } from "./pipeline";

/** Whether the microphone test is running. The call doesn't hear the user meanwhile. */
export const isTesting = signal(false);

/** The call and the test share one pipeline, because phones open a microphone only once. */
let shared: Pipeline | undefined;
const users = new Set<{ isRunning: boolean; onFailure: (reason: unknown) => void }>();

function reportFailure(reason: unknown) {
  for (const user of [...users].filter(({ isRunning }) => isRunning)) user.onFailure(reason);
}

/** Gives access to the user's processed voice, paused at first. `onFailure` is called when no microphone works. */
export function openInput(onFailure: (reason: unknown) => void) {
  shared ??= new Pipeline(reportFailure);
  const pipeline = shared;
  const user = { isRunning: false, onFailure };
  users.add(user);
  const update = () => pipeline.setRunning([...users].some(({ isRunning }) => isRunning));
  return {
    newTrack: pipeline.newTrack,
    /** Resolves when the microphone has started, paused or failed. */
    setRunning(isRunning: boolean) {
      user.isRunning = isRunning;
      return update();
    },
    close() {
      users.delete(user);
      if (users.size > 0) return void update();
      pipeline.close();
      shared = undefined;
    },
  };
}

export type Input = ReturnType<typeof openInput>;
