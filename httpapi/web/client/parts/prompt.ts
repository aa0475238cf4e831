import { render, type VNode } from "preact";
import { Failure } from "../wire/failure";

export interface PromptProps<T> {
  onDone: (result: T) => void;
  onClose: () => void;
}

/** What an action fails with when the user backs out of it. Forms and toasts don't show it. */
export const canceled = () => new Failure("canceled", 400, "The user has canceled.");

/** Shows a dialog in the middle of an action, and waits for its result. It fails with `canceled` if the user closes it. */
export function prompt<T = void>(dialog: (props: PromptProps<T>) => VNode): Promise<T> {
  const root = document.body.appendChild(document.createElement("div"));
  return new Promise<T>((onDone, reject) =>
    render(dialog({ onDone, onClose: () => reject(canceled()) }), root),
  ).finally(() => {
    render(null, root);
    root.remove();
  });
}
