import { signal } from "@preact/signals";
import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { text } from "../text";
import { loadCodeLater } from "./code";
import { toast, toastFailure } from "./toast";

/** A component whose code loads when it is shown for the first time. After `preload`, it appears without a delay. */
export function lazily<P extends object>(load: () => Promise<ComponentType<P>>) {
  const loaded = signal<{ Component: ComponentType<P> }>();
  const preload = async () => {
    const Component = await load();
    loaded.value ??= { Component };
  };
  const Lazy = (props: P) => {
    const ready = loaded.value;
    useEffect(() => {
      if (loaded.peek()) return;
      loadCodeLater(preload, () => toast(text.trouble.loadsLater)).catch(toastFailure);
    }, []);
    return ready ? <ready.Component {...props} /> : null;
  };
  return Object.assign(Lazy, { preload });
}
