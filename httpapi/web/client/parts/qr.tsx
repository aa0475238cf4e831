import { useEffect, useState } from "preact/hooks";
import { onReconnect } from "../state/reconnect";
import { pendingWork } from "../wire/pending-work";
import * as css from "./qr.module.css";

/** The squares in three corners of a QR code have this size, in modules. */
const finderSize = 7;

/** A QR code of a text. The squares in the corners have rounded edges; all other modules are one path. */
export function Qr({ of, label }: { of: string; label: string }) {
  const [library, setLibrary] = useState<typeof import("uqr")>();
  useEffect(() => {
    const load = () => void pendingWork.track(import("uqr")).then(setLibrary, () => undefined); // the page shows the text too
    load();
    return onReconnect(load);
  }, []);
  if (!library) return <svg class={css.qr} viewBox="0 0 1 1" aria-hidden="true" />;
  const { data, size } = library.encode(of, { ecc: "M", border: 0 });
  const farCorner = size - finderSize;
  const isInFinder = (x: number, y: number) =>
    (x < finderSize && (y < finderSize || y >= farCorner)) || (x >= farCorner && y < finderSize);
  let path = "";
  data.forEach((row, y) => {
    row.forEach((dark, x) => {
      if (dark && !isInFinder(x, y)) path += `M${x} ${y}h1v1h-1z`;
    });
  });
  const finders = [
    [0, 0],
    [farCorner, 0],
    [0, farCorner],
  ] as const;
  return (
    <svg class={css.qr} viewBox={`-2 -2 ${size + 4} ${size + 4}`} role="img" aria-label={label}>
      <path d={path} />
      {finders.map(([x, y]) => (
        <g key={`${x} ${y}`}>
          <rect class={css.ring} x={x + 0.5} y={y + 0.5} width="6" height="6" rx="1.6" />
          <rect x={x + 2} y={y + 2} width="3" height="3" rx="0.8" />
        </g>
      ))}
    </svg>
  );
}
