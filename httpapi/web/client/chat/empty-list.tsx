import { useEffect, useState } from "preact/hooks";
import { Nest } from "../parts/bird";
import { lacks } from "../state/permission";
import { route } from "../state/route";
import { text } from "../text";
import * as css from "./message-list.module.css";

/** Shown in a conversation without messages. */
export function Empty({ isStored }: { isStored: boolean }) {
  if (isStored) return <li class={css.empty}>{text.trouble.unreachable}</li>;
  const place = route.value;
  const isReadOnly =
    place.at === "community" && lacks("CREATE_MESSAGE", { id: place.channelId ?? "", communityId: place.communityId });
  return (
    <li class={css.empty}>
      <Nest />
      <h2>{text.chat.emptyTitle}</h2>
      {!isReadOnly && <p>{text.chat.emptyText}</p>}
    </li>
  );
}

/** The outlines appear only if loading takes longer than this, in ms. */
const skeletonDelay = 300;
const widths = [css.w5, css.w8, css.w6, css.w9, css.w7, css.w6, css.w8, css.w5];

/** Grey outlines in the place of messages that are loading. */
export function Skeleton() {
  const [shown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), skeletonDelay);
    return () => clearTimeout(timer);
  }, []);
  if (!shown) return null;
  return widths.map((width, i) => (
    <li key={i} class={css.outline} aria-hidden="true">
      <i class={css.face} />
      <div>
        <i class={css.name} />
        <i class={width} />
        {i % 3 === 1 && <i class={css.w5} />}
      </div>
    </li>
  ));
}
