import { useEffect, useState } from "preact/hooks";

/** Counts down to a time in ms since 1970, and stays at 0. */
export function useSecondsUntil(time = 0): number {
  const [, rerender] = useState(0);
  const left = Math.max(0, Math.ceil((time - Date.now()) / 1000));
  useEffect(() => {
    if (left === 0) return;
    const timer = setInterval(() => rerender((n) => n + 1), 1000);
    return () => clearInterval(timer);
  }, [left === 0]);
  return left;
}
