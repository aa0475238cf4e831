import { effect } from "@preact/signals";
import { render, type VNode } from "preact";
import { Failure } from "../sdk/failure";
import { phase } from "../state/me";
import { route } from "../state/route";

export interface PromptProps<T> {
  onDone: (result: T) => void;
  onClose: () => void;
}

/** What an action fails with when the user backs out of it. Forms and toasts don't show it. */
export const canceled = () => new Failure("canceled", 400, "The user has canceled.");

/**
 * Shows a dialog in the middle of an action, and waits for its result. It fails with `canceled` if the user closes the
 * dialog, leaves the page or is logged out.
 */
export function prompt<T = void>(dialog: (props: PromptProps<T>) => VNode): Promise<T> {
  const root = document.body.appendChild(document.createElement("div"));
  const page = route.peek();
  const wasLoggedIn = phase.peek() === "in";
  let stopWatching: () => void;
  return new Promise<T>((onDone, reject) => {
    const onClose = () => reject(canceled());
    stopWatching = effect(() => {
      if (route.value !== page || (wasLoggedIn && phase.value !== "in")) onClose();
    });
    render(dialog({ onDone, onClose }), root);
  }).finally(() => {
    stopWatching();
    render(null, root);
    root.remove();
  });
}
