import type { TypeStorage } from "../sdk/types";
import { text } from "../text";
import { bytes } from "../text/format";
import * as css from "./shares.module.css";

const shades = [css.first, css.second, css.third, css.rest];

/**
 * A bar with a legend that shows how much storage each type of file takes. `whole` is the size of the full bar in
 * bytes.
 */
export function Shares({ types, whole }: { types: TypeStorage[]; whole: number }) {
  const largest = types.filter((type) => type.bytes > 0).sort((a, b) => b.bytes - a.bytes);
  const shown = largest.slice(0, shades.length - 1);
  const others = largest.slice(shades.length - 1).reduce((sum, type) => sum + type.bytes, 0);
  const segments = shown.map((type) => ({ name: typeName(type.type), size: type.bytes }));
  if (others) segments.push({ name: text.instance.otherFiles, size: others });
  let usedWidth = 0;
  return (
    <>
      <svg class={css.bar} aria-hidden="true">
        <rect class={css.free} width="100%" height="100%" />
        {segments.map(({ name, size }, i) => {
          const start = usedWidth;
          usedWidth += size;
          return (
            <rect
              key={name}
              class={shades[i]}
              x={`${(100 * start) / whole}%`}
              width={`${(100 * size) / whole}%`}
              height="100%"
            />
          );
        })}
      </svg>
      <ul class={css.legend}>
        {segments.map(({ name, size }, i) => (
          <li key={name}>
            <svg aria-hidden="true">
              <rect class={shades[i]} width="8" height="8" rx="2" />
            </svg>
            {name} <span>{bytes(size)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}

const typeName = (type: string) => text.instance.files[type as keyof typeof text.instance.files] ?? type;
