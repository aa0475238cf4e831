import { useEffect, useRef, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { usePages } from "../parts/use-pages";
import type { TrashItem, TrashPage } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { confirmed } from "../settings/reauthenticate";
import { communities } from "../state/community";
import { text } from "../text";
import { moment } from "../text/format";
import { command, read } from "../wire/connection";

const asPage = ({ items, continuationToken }: TrashPage) => ({ rows: items, next: continuationToken });

/** The deleted communities that the user may restore. Shows nothing if there are none. */
export const TrashedCommunities = ({ onRestored }: { onRestored?: () => void }) => (
  <TrashedCommunityList list={useTrashedCommunities()} onRestored={onRestored} />
);

export function useTrashedCommunities() {
  const list = usePages<TrashItem>("communities", "", (continuationToken) =>
    read("trash.communities", { continuationToken }).then(asPage),
  );
  useReloadWith(communities.value?.length, list);
  return list;
}

export function TrashedCommunityList({ list, onRestored }: { list: ItemsProps["list"]; onRestored?: () => void }) {
  const restore = async (id: string) => {
    toast(text.trash.restored((await command("community.restore", { id })).name));
    onRestored?.();
  };
  if (!list.rows?.length && !list.more) return <LoadError of={list.source} />;
  return (
    <section class={page.section}>
      <h2>{text.trash.communities}</h2>
      <Items list={list} restore={restore} purge={(id) => command("community.purge", { id })} />
    </section>
  );
}

export const detailsOf = (
  { deletedAt, deletedBy, keptUntil, autoModAct }: TrashItem & { autoModAct?: string | null },
  describeTime = (time: string) => text.trash.deleted(moment(time)),
) =>
  [
    describeTime(deletedAt),
    autoModAct ? text.guard.byAutoMod : text.moderation.by(deletedBy ?? text.chat.deletedUser),
    Date.parse(keptUntil) > Date.now() ? text.trash.keptUntil(moment(keptUntil)) : text.trash.overdue,
  ].join(" · ");

/** Loads a list again when the number of its live counterparts changes, as after someone else's deletion. */
export function useReloadWith(count: number | undefined, list: { source: { invalidate(): void } }) {
  const previous = useRef(count);
  useEffect(() => {
    if (previous.current !== count) list.source.invalidate();
    previous.current = count;
  }, [count]);
}

interface ItemsProps {
  list: ReturnType<typeof usePages<TrashItem>>;
  restore: (id: string) => Promise<void>;
  purge?: (id: string) => Promise<unknown>;
}

function Items({ list, restore, purge }: ItemsProps) {
  const [purging, setPurging] = useState<TrashItem>();
  const remove = (id: string) => list.change((row) => (row.id === id ? undefined : row));
  return (
    <>
      <LoadError of={list.source} />
      <Rows>
        {list.rows?.map((item) => (
          <Row key={item.id} title={item.name} hint={detailsOf(item)}>
            <Button
              size="small"
              aria-label={text.trash.restoreItem(item.name)}
              onClick={() => restore(item.id).then(() => remove(item.id), toastFailure)}
            >
              {text.trash.restore}
            </Button>
            {purge && (
              <Button size="small" aria-label={text.trash.purgeItem(item.name)} onClick={() => setPurging(item)}>
                {text.trash.purge}
              </Button>
            )}
          </Row>
        ))}
      </Rows>
      {list.more && <Button onClick={list.more}>{text.common.more}</Button>}
      {purge && purging && (
        <Confirm
          title={text.trash.purgeTitle(purging.name)}
          button={text.account.deleteForever}
          action={() => confirmed(() => purge(purging.id)).then(() => remove(purging.id))}
          onClose={() => setPurging(undefined)}
        >
          {text.trash.purgeNote}
        </Confirm>
      )}
    </>
  );
}
