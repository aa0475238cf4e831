import { useEffect, useRef } from "preact/hooks";

/** Scrolls an entry of a long list into view when it becomes the open one. The entry needs the returned ref. */
export function useScrolledIntoView<T extends Element>(isOpen: boolean) {
  const element = useRef<T>(null);
  useEffect(() => {
    if (isOpen) element.current?.scrollIntoView({ block: "nearest" });
  }, [isOpen]);
  return element;
}
