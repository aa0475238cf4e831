import { ChevronLeft, ChevronRight } from "lucide";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { refocus } from "../parts/kept-focus";
import { onNextFrame } from "../parts/settled";
import { type Caller, callers, ownCaller, speaking } from "../state/call";
import { overlays } from "../state/key";
import { text } from "../text";
import { callees } from "./answer";
import { CalleeTile } from "./callee";
import * as css from "./gallery.module.css";
import { gridOf, pageSizeOf, type Size, tileGap } from "./grid";
import { callSignal } from "./resume";
import { CallTile } from "./tile";
import { countSilence, keepOrder, type Orderable, reorder } from "./tile-order";
import { watched } from "./watching";

/** A person, or the screen that the person shares. */
interface Tile extends Orderable {
  caller: Caller;
}

/** The key of the tile that the user has enlarged; "nobody": they want only the grid, undefined: they haven't chosen. */
const enlarged = callSignal<string | undefined>("enlarged", undefined);

const selectorOf = (key: string) => `[data-tile="${CSS.escape(key)}"]`;

/** The tiles of the call in a grid, a page at a time. One of them can be large, above the grid. */
export function Gallery() {
  const chosen = enlarged.value;
  const [grid, area] = useSize();
  const tiles = useTiles(grid.current);
  const streams = tiles.filter(({ video }) => video === "stream");
  const mainStream = streams.find(({ caller }) => watched.value.includes(caller.id)) ?? streams[0];
  const large = chosen === "nobody" ? undefined : (tiles.find(({ key }) => key === chosen) ?? mainStream);
  const small = tiles.filter((tile) => tile !== large);

  const count = small.length + callees.value.length;
  const pageSize = pageSizeOf(area);
  const pages = Math.max(1, Math.ceil(count / pageSize));
  const [page, turnPage] = usePage(pages);
  const order = useRef<Tile[]>([]);
  // A user who goes through the pages would miss someone who moves meanwhile.
  const isFrozen = page > 0 || grid.current?.querySelector(overlays);
  order.current = isFrozen ? keepOrder(small, order.current) : reorder(small, order.current, pageSize);

  const toggleLarge = (tile: Tile) => {
    enlarged.value = tile === large ? "nobody" : tile.key;
    refocus(`${selectorOf(tile.key)} button`);
    refocus("[data-tile] button"); // if the tile is on another page now
  };
  const renderTile = (tile: Tile) => (
    <CallTile
      key={tile.key}
      id={tile.key}
      caller={tile.caller}
      screen={tile.video === "stream"}
      large={tile === large}
      onChoose={() => toggleLarge(tile)}
    />
  );
  const all = [
    ...order.current.map(renderTile),
    ...callees.value.map((callee) => <CalleeTile key={callee.id} {...callee} />),
  ];
  const start = page * pageSize;
  const end = Math.min(count, start + pageSize);
  const { columns, width, height } = gridOf(Math.min(count, pageSize), area);
  return (
    <div class={css.gallery} data-stage>
      {large && <div class={css.main}>{renderTile(large)}</div>}
      <div
        ref={grid}
        class={css.grid}
        style={{ grid: `auto-flow ${height}px / repeat(${columns}, ${width}px)`, gap: `${tileGap}px` }}
      >
        {all.slice(start, end)}
      </div>
      {pages > 1 && (
        <div class={css.pager}>
          <IconButton icon={ChevronLeft} label={text.call.previousPage} onClick={() => turnPage(-1)} />
          <span role="status">{text.call.page({ page: page + 1, total: pages })}</span>
          <IconButton icon={ChevronRight} label={text.call.nextPage} onClick={() => turnPage(1)} />
        </div>
      )}
    </div>
  );
}

/** The streams, then the people in the order of joining. */
function useTiles(grid: Element | null): Tile[] {
  const silence = useSilence();
  const isInUse = (key: string) => !!grid?.querySelector(`${selectorOf(key)}:is(:hover, :focus-within)`);
  const streamOf = (caller: Caller): Tile => {
    const key = `screen:${caller.id}`;
    return {
      key,
      caller,
      video: "stream",
      silentSeconds: Infinity,
      isPinned: watched.value.includes(caller.id) || isInUse(key),
    };
  };
  const personOf = (caller: Caller): Tile => ({
    key: caller.id,
    caller,
    video: caller.hasCamera ? "camera" : "none",
    silentSeconds: silence.get(caller.id) ?? Infinity,
    isPinned: (caller.hasCamera && caller === ownCaller()) || isInUse(caller.id),
  });
  return [...callers.value.filter(({ sharing }) => sharing).map(streamOf), ...callers.value.map(personOf)];
}

/** For how many seconds each recent speaker has been silent. */
function useSilence() {
  const [{ seconds }, setState] = useState(() => {
    const speakers = speaking.peek();
    return { seconds: countSilence(new Map(), speakers, speakers), speakers };
  });
  useEffect(() => {
    const timer = setInterval(() => {
      const speakers = speaking.peek();
      setState((last) => ({ seconds: countSilence(last.seconds, last.speakers, speakers), speakers }));
    }, 1000);
    return () => clearInterval(timer);
  }, []);
  return seconds;
}

/** The current page from 0, and a function that turns it. The first page follows the last. */
function usePage(pages: number) {
  const [wanted, setWanted] = useState(0);
  const page = Math.min(wanted, pages - 1);
  if (page !== wanted) setWanted(page); // or the page would turn by itself when more people join
  return [page, (step: 1 | -1) => setWanted((page + step + pages) % pages)] as const;
}

function useSize() {
  const element = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const measure = () => element.current && setSize(element.current.getBoundingClientRect());
    // The pager changes the size again, which is an error while observers run.
    const observer = new ResizeObserver(() => onNextFrame(measure));
    if (element.current) observer.observe(element.current);
    measure();
    return () => observer.disconnect();
  }, []);
  return [element, size] as const;
}
