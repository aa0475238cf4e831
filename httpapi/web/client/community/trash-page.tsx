import { useEffect, useState } from "preact/hooks";
import { useReloadWhenModerated } from "../moderation/moderated";
import { Button } from "../parts/button";
import { refocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { toastFailure, toastUntilSeen } from "../parts/toast";
import { usePages } from "../parts/use-pages";
import type { CommunityTrashItem as Item } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { confirmed } from "../settings/reauthenticate";
import { isSanction, purgeItem, restoreItem, summaryOf } from "../settings/trash-item";
import { channelsIn } from "../state/channel";
import { distinctNameOf } from "../state/channel-name";
import { periodically } from "../state/periodically";
import { actsAsOwner } from "../state/rank";
import { text } from "../text";
import { moment } from "../text/format";
import { read } from "../wire/connection";
import { detailsOf, useReloadWith } from "./trash";
import * as css from "./trash-page.module.css";

/** The settings page with everything that staff have removed from a community. */
export function CommunityTrash({ communityId }: { communityId: string }) {
  const [kind, setKind] = useState("");
  const list = useItems(communityId, kind);
  const [warnings, setWarnings] = useState<string[]>([]);
  const [purging, setPurging] = useState<Item>();
  const replace = ({ id }: Item, next?: Item) => {
    list.change((row) => (row.id === id ? next : row));
    refocus("main");
  };
  const restore = async (item: Item) => {
    const { restoring, warning } = await restoreItem(communityId, item);
    replace(item, restoring ? { ...item, restoring } : undefined);
    if (warning) setWarnings((earlier) => [...earlier, warning]);
    else if (restoring) toastUntilSeen(text.trash.restoringInBackground);
    else toastUntilSeen(isSanction(item) ? text.trash.sanctionUndone : text.trash.undone);
  };
  const restoreAct = async (item: Item) => {
    const copies = item.autoModAct
      ? list.rows?.filter((row) => row.autoModAct === item.autoModAct && !row.restoring)
      : undefined;
    for (const one of copies ?? [item]) await restore(one);
  };
  // Another moderator may have restored or purged the item.
  const reloadAfter = (failure: unknown) => {
    toastFailure(failure);
    list.source.invalidate();
  };
  const kinds = Object.entries(text.trash.kinds).map(([value, name]) => ({ value, name }));
  return (
    <div class={`${page.form} ${css.page}`}>
      <p class={page.lead}>{text.trash.lead}</p>
      <SelectField
        label={text.trash.kind}
        value={kind}
        onChange={setKind}
        options={[{ value: "", name: text.trash.allKinds }, ...kinds]}
      />
      {warnings.map((warning) => (
        <p key={warning} role="alert">
          {warning}
        </p>
      ))}
      <LoadError of={list.source} />
      {list.rows?.length === 0 && (
        <p class={page.none} role="status">
          {text.trash.none}
        </p>
      )}
      <Rows>
        {list.rows?.map((item) => (
          <ItemRow
            key={item.id}
            item={item}
            restore={() => restoreAct(item).catch(reloadAfter)}
            onPurge={actsAsOwner(communityId) ? () => setPurging(item) : undefined}
          />
        ))}
      </Rows>
      {list.more && <Button onClick={list.more}>{text.common.more}</Button>}
      {purging && (
        <Confirm
          title={text.trash.purgeItemTitle}
          button={text.account.deleteForever}
          action={() => confirmed(() => purgeItem(communityId, purging)).then(() => replace(purging))}
          onClose={() => setPurging(undefined)}
        >
          <b>{[nameOf(purging), summaryOf(purging)].filter(Boolean).join(" · ")}</b>
          <br />
          {isSanction(purging) ? text.trash.purgeSanctionNote : text.trash.purgeItemNote}
        </Confirm>
      )}
    </div>
  );
}

function useItems(communityId: string, kind: string) {
  const list = usePages<Item>("trash", `${communityId} ${kind}`, async (from) => {
    const reply = await read("trash.list", { communityId, kind, continuationToken: from });
    return { rows: reply.items, next: reply.continuationToken };
  });
  useReloadWith(channelsIn(communityId).value?.length, list);
  useReloadWhenModerated(communityId, list.source);
  // No event reports the last batch, or what other moderators remove and restore.
  const pause = list.rows?.some((item) => item.restoring) ? 2000 : 15_000;
  const isLoaded = !!list.rows;
  useEffect(
    () => (isLoaded ? periodically(() => list.source.reload(), pause).stop : undefined),
    [isLoaded, pause, list.source],
  );
  return list;
}

const nameOf = ({ name, username }: Item) => name || (username && `@${username}`);

function ItemRow({ item, restore, onPurge }: { item: Item; restore: () => Promise<void>; onPurge?: () => void }) {
  const [isRequested, setRequested] = useState(false);
  const isRestoring = isRequested || item.restoring;
  const start = async () => {
    setRequested(true);
    await restore();
    setRequested(false);
  };
  const title = nameOf(item) || summaryOf(item);
  const channel = distinctNameOf(item.channelId);
  const facts = [
    nameOf(item) && summaryOf(item),
    item.name && item.username && `@${item.username}`,
    channel && `#${channel}`,
  ];
  const effects: Record<string, string> = text.trash.effects;
  const lines = [
    facts.filter(Boolean).join(" · "),
    detailsOf(item, moment),
    item.autoModAct ? text.guard.restoresAll : effects[item.kind],
  ];
  return (
    <Row title={<bdi>{title}</bdi>} hint={lines.filter(Boolean).join("\n")}>
      <span class={css.buttons}>
        {/* A disabled button would lose the focus. */}
        <Button
          size="small"
          aria-label={isRestoring ? undefined : text.trash.restoreItem(title)}
          aria-disabled={isRestoring}
          onClick={isRestoring ? undefined : start}
        >
          {isRestoring ? text.trash.restoring : text.trash.restore}
        </Button>
        {onPurge && !isRestoring && (
          <Button size="small" aria-label={text.trash.purgeItem(title)} onClick={onPurge}>
            {text.trash.purge}
          </Button>
        )}
      </span>
    </Row>
  );
}
