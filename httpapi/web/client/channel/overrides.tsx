import { Link2, Link2Off } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { Failure } from "../sdk/failure";
import type { Category, Channel, SetOverrides } from "../sdk/types";
import { afterWarning, warningForOverrides, warningForSync } from "../settings/offline-warning";
import { SaveBar } from "../settings/save-bar";
import { categoriesIn } from "../state/category";
import { channelsIn } from "../state/channel";
import { reloadPermissions } from "../state/community-permission";
import { may } from "../state/permission";
import { text } from "../text";
import { list } from "../text/format";
import { command } from "../wire/connection";
import { loadAccess, privateMembersOf, setPrivateMembers } from "./access";
import { Audience } from "./audience";
import * as own from "./audience.module.css";
import { audienceOf, withAudience, withoutAudience } from "./audience-draft";
import { ChannelPeople } from "./channel-people";
import { OpeningRoles } from "./opening-roles";
import { countChanges, type Override, withEveryone } from "./override-draft";
import { OverrideEditor } from "./override-editor";
import { type Preset, Presets, presetOf, requestFor } from "./presets";

/** Sends a change. With `keepAccess` the server refuses it if it would lock the user out. */
type Change = (keepAccess: boolean) => Promise<unknown>;

/** The tab that says who sees a channel or category, and what they can do there. */
export function Overrides({ of, onClose }: { of: Channel | Category; onClose: () => void }) {
  const { id, communityId } = of;
  const channel = "type" in of ? of : undefined;
  const source = useLoad("settings", `${id} ${channel?.isPrivate}`, () => loadAccess(of));
  const [draft, setDraft] = useState<readonly Override[]>();
  const [chosenPreset, choosePreset] = useState<Preset>();
  const saved = source.value;
  if (!saved) return <LoadError of={source} />;
  const overrides = draft ?? saved.shown;
  const differs = (part: (all: readonly Override[]) => Override[]) =>
    countChanges(part(saved.shown), part(overrides)) > 0;
  const preset = presetOf(differs(withoutAudience) ? "CUSTOM" : saved.preset, overrides);
  const changes = countChanges(saved.shown, overrides) + (chosenPreset ? 1 : 0);

  const undo = () => {
    setDraft(undefined);
    choosePreset(undefined);
  };
  const finish = async () => {
    await source.reload();
    undo();
    reloadPermissions(communityId);
    toast(text.override.saved);
  };
  const apply = (change: Change) =>
    change(!channel || may("READ_CHANNEL", channel)).then(finish, (failure: Failure) => {
      if (failure.errorCode !== "LOCKS_OUT") throw failure;
      const { lockOutTitle, lockOutNote, lockOut } = text.override;
      return confirm(lockOutTitle, lockOutNote, lockOut, () => change(false).then(finish));
    });
  // This comes after the overrides, so that the channel is never open to everyone in between.
  const endPrivate = async () =>
    channel?.isPrivate && !saved.staysPrivate && command("channel.update", { id, isPrivate: false });
  const save: Change = async (keepAccess) => {
    const set = (request: Pick<SetOverrides, "preset" | "overwrites">) =>
      channel
        ? command("override.set", { id, keepAccess, ...request })
        : command("override.setOfCategory", {
            communityId,
            id,
            keepAccess,
            ...request,
            preset: request.preset as Category["preset"],
          });
    const members = privateMembersOf(saved, overrides);
    const audience = audienceOf(differs(audienceOf) && !members ? overrides : saved.stored);
    await set(requestFor(preset, withAudience(chosenPreset === "NORMAL" ? [] : overrides, audience)));
    if (chosenPreset && chosenPreset !== "NORMAL") await set({ preset: chosenPreset });
    if (differs(audienceOf)) await (members ? setPrivateMembers(id, members) : endPrivate());
  };
  const warnAndSave = async () => afterWarning(await warningForOverrides(of, overrides), () => apply(save));
  const sync = async (synced: Channel) => {
    const warning = await warningForSync(synced, synced.categoryId);
    const { replaceTitle, replaceNote, replace } = text.override;
    const action = () => apply((keepAccess) => command("override.sync", { id, keepAccess }).then(endPrivate));
    if (preset === "CUSTOM" || audienceOf(overrides).length + changes > 0)
      confirm(replaceTitle, `${replaceNote} ${warning}`, replace, action);
    else await afterWarning(warning, action);
  };
  return (
    <div class={css.form}>
      {channel ? (
        <SyncState
          channel={channel}
          isSynced={saved.isSynced && (saved.staysPrivate || !channel.isPrivate)}
          onSync={() => sync(channel).catch(toastFailure)}
        />
      ) : (
        <CategoryLead id={id} communityId={communityId} />
      )}
      {channel && saved.staysPrivate ? (
        <ChannelPeople channel={channel} />
      ) : (
        <Audience communityId={communityId} overrides={overrides} onChange={setDraft} />
      )}
      <Presets
        type={channel?.type}
        value={chosenPreset ?? preset}
        onChoose={(next) => choosePreset(next === preset ? undefined : next)}
      />
      {chosenPreset && <p class={css.note}>{text.override.presetReplaces}</p>}
      <details class={own.advanced} hidden={!!chosenPreset} open={presetOf(saved.preset, saved.stored) === "CUSTOM"}>
        <summary>{text.override.overrides}</summary>
        <div class={css.form}>
          <p class={css.note}>{text.override.order}</p>
          <OverrideEditor
            communityId={communityId}
            type={channel?.type}
            overrides={withEveryone(overrides)}
            isPrivate={saved.staysPrivate}
            onChange={setDraft}
            onLeave={changes > 0 ? undefined : onClose}
          />
          <OpeningRoles communityId={communityId} overrides={overrides} />
        </div>
      </details>
      <p>
        <HelpLink to="moderators/private-channel" />
      </p>
      <SaveBar changes={changes} onUndo={undo} onSave={warnAndSave} />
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
