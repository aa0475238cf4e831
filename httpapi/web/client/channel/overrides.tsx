import { Link2, Link2Off } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { SaveBar } from "../settings/save-bar";
import { categoriesIn } from "../state/category";
import { channelsIn } from "../state/channel";
import { reloadPermissions } from "../state/community-permission";
import { text } from "../text";
import { list } from "../text/format";
import { command, read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { Category, Channel, ChannelOverrides } from "../wire/types";
import { OpeningRoles } from "./opening-roles";
import { countChanges, type Override, withEveryone, withoutEmpty } from "./override-draft";
import { OverrideEditor } from "./override-editor";
import { type Preset, Presets, presetOf } from "./presets";

type Saved = Pick<ChannelOverrides, "preset" | "overwrites"> & { permissionsSynced?: boolean };

/** Sends a change. With `keepAccess` the server refuses it if it would lock the user out. */
type Change = (keepAccess: boolean) => Promise<Saved>;

/** The tab with the presets and permission overrides of a channel or category. */
export function Overrides({ of, onClose }: { of: Channel | Category; onClose: () => void }) {
  const { id, communityId } = of;
  const channel = "type" in of ? of : undefined;
  const source = useLoad<Saved>("settings", id, () =>
    channel ? read("override.get", { id }) : read("override.getOfCategory", { communityId, id }),
  );
  const [draft, setDraft] = useState<readonly Override[]>();
  const saved = source.value;
  if (!saved) return <LoadError of={source} />;
  const savedOverrides = saved.overwrites as Override[];
  const changes = draft ? countChanges(savedOverrides, draft) : 0;

  const set =
    (preset: Preset | "CUSTOM", overwrites?: Override[]): Change =>
    (keepAccess) =>
      channel
        ? command("override.set", { id, preset, overwrites, keepAccess })
        : command("override.setOfCategory", {
            communityId,
            id,
            preset: preset as Saved["preset"],
            overwrites,
            keepAccess,
          });
  const store = (answer: Saved) => {
    source.set(answer);
    setDraft(undefined);
    reloadPermissions(communityId);
    toast(text.override.saved);
  };
  const apply = (change: Change) =>
    change(true).then(store, (failure: Failure) => {
      if (failure.errorCode !== "LOCKS_OUT") throw failure;
      const { lockOutTitle, lockOutNote, lockOut } = text.override;
      return confirm(lockOutTitle, lockOutNote, lockOut, () => change(false).then(store));
    });
  const replaceAll = (change: Change) => {
    const isHidden = savedOverrides.some(({ deny }) => deny.includes("READ_CHANNEL"));
    if (saved.preset !== "CUSTOM" && !isHidden && changes === 0) return apply(change).catch(toastFailure);
    const { replaceTitle, replaceNote, replace } = text.override;
    return confirm(replaceTitle, replaceNote, replace, () => apply(change));
  };
  const saveDraft = () => {
    const overwrites = withoutEmpty(draft ?? []);
    return apply(set(overwrites.length > 0 ? "CUSTOM" : "NORMAL", overwrites));
  };
  const sync = () => replaceAll((keepAccess) => command("override.sync", { id, keepAccess }));
  return (
    <div class={css.form}>
      {channel ? (
        <SyncState channel={channel} isSynced={!!saved.permissionsSynced} onSync={sync} />
      ) : (
        <CategoryLead id={id} communityId={communityId} />
      )}
      <Presets
        type={channel?.type}
        value={changes > 0 ? undefined : presetOf(saved)}
        onChoose={(preset) => replaceAll(set(preset))}
      />
      <div>
        <h3>
          <b>{text.override.overrides}</b>
        </h3>
        <p class={css.note}>{text.override.order}</p>
      </div>
      <OverrideEditor
        communityId={communityId}
        type={channel?.type}
        overrides={draft ?? withEveryone(savedOverrides)}
        onChange={setDraft}
        onLeave={changes > 0 ? undefined : onClose}
      />
      <OpeningRoles communityId={communityId} overrides={draft ?? savedOverrides} />
      <SaveBar changes={changes} onUndo={() => setDraft(undefined)} onSave={saveDraft} />
    </div>
  );
}

const confirm = (title: string, note: string, button: string, action: () => Promise<unknown>) =>
  openConfirm({ title, note, button, action });

/** Names the channels of a category that its permissions don't reach. */
function CategoryLead({ id, communityId }: Pick<Category, "id" | "communityId">) {
  const unsynced = channelsIn(communityId).value?.filter((c) => c.categoryId === id && !c.permissionsSynced) ?? [];
  return (
    <p class={css.lead}>
      {text.override.categoryLead}{" "}
      {unsynced.length > 0 && <b>{text.override.unsynced(list(unsynced.map(({ name }) => `#${name}`)))}</b>}
    </p>
  );
}

/** Says whether a channel follows its category. Without a category it shows nothing. */
function SyncState({ channel, isSynced, onSync }: { channel: Channel; isSynced: boolean; onSync: () => void }) {
  const category = categoriesIn(channel.communityId).value?.find(({ id }) => id === channel.categoryId);
  if (!category) return null;
  return (
    <Rows>
      <Row
        start={<Icon of={isSynced ? Link2 : Link2Off} />}
        title={(isSynced ? text.override.synced : text.override.notSynced)(category.name)}
        hint={isSynced ? text.override.syncedHint : text.override.notSyncedHint}
      >
        {!isSynced && <Button onClick={onSync}>{text.override.syncNow}</Button>}
      </Row>
    </Rows>
  );
}
