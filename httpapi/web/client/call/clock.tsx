import { useEffect, useState } from "preact/hooks";
import * as css from "./bar.module.css";
import { formatDuration } from "./duration";

/** The time since the start of a call. */
export function Clock({ since }: { since: number }) {
  const [, rerender] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => rerender((n) => n + 1), 1000);
    return () => clearInterval(timer);
  }, []);
  return <time class={css.clock}>{formatDuration((Date.now() - since) / 1000)}</time>;
}
