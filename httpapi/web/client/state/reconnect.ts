import { connectionState } from "../wire/connection";

/** Calls back whenever requests that have failed may succeed again. Returns a function that ends this. */
export function onReconnect(retry: () => void): () => void {
  let before = connectionState.peek();
  const unsubscribe = connectionState.subscribe((state) => {
    if (state === "online" && before !== "online") retry();
    before = state;
  });
  addEventListener("online", retry); // the socket can outlast a short outage
  return () => {
    unsubscribe();
    removeEventListener("online", retry);
  };
}
