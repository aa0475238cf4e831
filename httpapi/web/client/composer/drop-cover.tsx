import { FileText, Image } from "lucide";
import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Icon } from "../parts/icon";
import { text } from "../text";
import * as css from "./drop-cover.module.css";

interface Props {
  form: RefObject<HTMLElement | null>;
  /** The name of the conversation. */
  name: string;
  /** The number of files. */
  count: number;
}

/** Says what happens to the files that the user drags over the conversation of a form. */
export function DropCover({ form, name, count }: Props) {
  const cover = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const place = form.current?.parentElement?.parentElement?.getBoundingClientRect();
    if (!cover.current || !place) return;
    const { style } = cover.current;
    [style.left, style.top, style.width, style.height] = [place.left, place.top, place.width, place.height].map(
      (n) => `${n}px`,
    ) as [string, string, string, string];
  }, [count]);

  const [hold, toSend] = text.message.dropSend;
  return (
    <div ref={cover} class={css.cover} role="status">
      <div class={css.inside}>
        <span class={css.cards} aria-hidden="true">
          <i>
            <Icon of={Image} />
          </i>
          <i>
            <Icon of={FileText} />
          </i>
        </span>
        <h2>{text.message.dropTitle(name)}</h2>
        <p>{text.message.dropText(count)}</p>
        <small>
          {hold} <kbd>Shift</kbd> {toSend}
        </small>
      </div>
    </div>
  );
}
