import { Link2, Link2Off } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { reveal } from "../parts/reveal";
import { Row, Rows } from "../parts/rows";
import { toast } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { Failure } from "../sdk/failure";
import type { Category, Channel, SetOverrides } from "../sdk/types";
import { afterWarning, warningForClosing, warningForOverrides } from "../settings/offline-warning";
import { SaveBar } from "../settings/save-bar";
import { categoriesIn } from "../state/category";
import { channelsIn } from "../state/channel";
import { channelMembers } from "../state/channel-member";
import { reloadPermissions } from "../state/community-permission";
import { roleSummaries } from "../state/member-role";
import { may } from "../state/permission";
import { hasTopRole } from "../state/rank";
import { isMemberRole } from "../state/role";
import { text } from "../text";
import { list } from "../text/format";
import { command } from "../wire/connection";
import { type Access, accessOf, loadAccess } from "./access";
import { Audience } from "./audience";
import * as own from "./audience.module.css";
import { type AccessDraft, audienceOf, isLimited, rebased, viewRequestFor, withoutAudience } from "./audience-draft";
import { OpeningRoles } from "./opening-roles";
import { countChanges, withEveryone } from "./override-draft";
import { OverrideEditor } from "./override-editor";
import { type Preset, Presets, presetOf, requestFor } from "./presets";
import { SyncOffer } from "./sync-offer";

/** Sends a change, and returns the result. With `keepAccess` the server refuses it if it would lock the user out. */
type Change = (keepAccess: boolean) => Promise<Access>;

interface Edit {
  /** What the user started from. The server refuses the draft if that has changed. */
  saved: Access;
  draft: AccessDraft;
  preset?: Preset;
  hasConflicted?: boolean;
}

/** The tab that says who sees a channel or category, and what they can do there. */
export function Overrides({ of, onClose }: { of: Channel | Category; onClose: () => void }) {
  const { id, communityId } = of;
  const channel = "type" in of ? of : undefined;
  const source = useLoad("settings", `${id} ${channel?.isPrivate}`, () => loadAccess(of));
  const [unsaved, setEdit] = useState<Edit>();
  const latest = source.value;
  if (!latest) return <LoadError of={source} />;
  const edit: Edit = unsaved ?? { saved: latest, draft: latest };
  const { saved, draft } = edit;
  const { overrides } = draft;
  const isCustomized = countChanges(withoutAudience(saved.overrides), withoutAudience(overrides)) > 0;
  const preset = presetOf(isCustomized ? "CUSTOM" : saved.preset, overrides);
  const endsPrivate = saved.isPrivate && !draft.isPrivate;
  const changes =
    countChanges(saved.overrides, overrides) +
    draft.unlisted.length +
    Number(draft.isPrivate !== saved.isPrivate) +
    Number(!!edit.preset);
  const setDraft = (draft: AccessDraft) => setEdit({ ...edit, draft });

  const finish = (result: Access) => {
    source.set(result);
    setEdit(undefined);
    reloadPermissions(communityId);
    const memberRoleId = roleSummaries(communityId).value?.find(isMemberRole)?.id ?? "";
    toast(endsPrivate && isLimited(result, result, memberRoleId) ? text.override.stillHidden : text.override.saved);
  };
  const recover = async (failure: Failure) => {
    const now = failure.errorCode === "EDIT_CONFLICT" && (await source.reload());
    if (!now || source.failure) throw failure;
    channelMembers(id).invalidate();
    setEdit({ ...edit, saved: now, draft: rebased(saved, draft, now), hasConflicted: true });
  };
  const confirmLockOut = (change: Change) => {
    const { lockOutTitle: title, lockOutNote: note, lockOut: button } = text.override;
    openConfirm({ title, note, button, action: () => change(false).then(finish, recover) });
  };
  const apply = (change: Change) =>
    change(!channel || may("READ_CHANNEL", channel)).then(finish, (failure: Failure) =>
      failure.errorCode === "LOCKS_OUT" ? confirmLockOut(change) : recover(failure),
    );
  const save: Change = async (keepAccess) => {
    const set = async (from: Access, to: AccessDraft, fields: Pick<SetOverrides, "preset" | "overwrites">) => {
      const request = { id, keepAccess, expectedRevision: from.revision, ...fields };
      const preset = fields.preset as Category["preset"];
      const result = accessOf(
        await (channel
          ? command("override.set", { ...request, ...viewRequestFor(from, to) })
          : command("override.setOfCategory", { ...request, communityId, preset })),
      );
      // If a later request fails, only what is still unsaved remains in the form.
      source.set(result);
      channelMembers(id).invalidate();
      setEdit({ saved: result, draft: result, preset: edit.preset });
      return result;
    };
    let result = await set(
      saved,
      draft,
      requestFor(preset, edit.preset === "NORMAL" ? audienceOf(overrides) : overrides),
    );
    if (edit.preset && edit.preset !== "NORMAL") result = await set(result, result, { preset: edit.preset });
    return result;
  };
  const warnAndSave = async () =>
    afterWarning(
      channel && draft.isPrivate ? warningForClosing([channel]) : await warningForOverrides(of, overrides),
      () => apply(save),
    );
  const sync = (includesView: boolean) =>
    apply((keepAccess) => command("override.sync", { id, keepAccess, includesView }).then(accessOf));
  return (
    <div class={css.form}>
      {edit.hasConflicted && (
        <p class={css.error} role="alert" ref={reveal}>
          {text.override.conflict}
        </p>
      )}
      {channel ? (
        <SyncState channel={channel} access={saved} sync={sync} />
      ) : (
        <CategoryLead id={id} communityId={communityId} />
      )}
      <Audience communityId={communityId} channel={channel} saved={saved} draft={draft} onChange={setDraft} />
      <Presets
        type={channel?.type}
        value={edit.preset ?? preset}
        onChoose={(next) => setEdit({ ...edit, preset: next === preset ? undefined : next })}
      />
      {edit.preset && <p class={css.note}>{text.override.presetReplaces}</p>}
      <details class={own.advanced} hidden={!!edit.preset} open={presetOf(saved.preset, saved.overrides) === "CUSTOM"}>
        <summary>{text.override.overrides}</summary>
        <div class={css.form}>
          <p class={css.note}>
            {text.override.order} {!hasTopRole(communityId) && text.override.sparesHigher}
          </p>
          <OverrideEditor
            communityId={communityId}
            type={channel?.type}
            overrides={withEveryone(overrides)}
            isPrivate={draft.isPrivate}
            isViewFixed={endsPrivate}
            onChange={(overrides) => setDraft({ ...draft, overrides })}
            onLeave={changes > 0 ? undefined : onClose}
          />
          <OpeningRoles communityId={communityId} overrides={overrides} />
        </div>
      </details>
      <p>
        <HelpLink to="moderators/private-channel" />
      </p>
      <SaveBar changes={changes} onUndo={() => setEdit(undefined)} onSave={warnAndSave} />
    </div>
  );
}

/** Names the channels of a category that its permissions don't reach, or don't show to anyone. */
function CategoryLead({ id, communityId }: Pick<Category, "id" | "communityId">) {
  const channels = channelsIn(communityId).value?.filter((c) => c.categoryId === id) ?? [];
  const namesOf = (matches: (channel: Channel) => boolean) =>
    list(channels.filter(matches).map(({ name }) => `#${name}`));
  const unsynced = namesOf((c) => !c.permissionsSynced);
  const ownAudience = namesOf((c) => c.permissionsSynced && c.isPrivate);
  return (
    <p class={css.lead}>
      {text.override.categoryLead} {unsynced && <b>{text.override.unsynced(unsynced)}</b>}{" "}
      {ownAudience && <b>{text.override.ownAudience(ownAudience)}</b>}
    </p>
  );
}

interface SyncProps {
  channel: Channel;
  access: Access;
  sync: (includesView: boolean) => Promise<unknown>;
}

/** Says whether a channel follows its category. Without a category it shows nothing. */
function SyncState({ channel, access: { isSynced, isPrivate }, sync }: SyncProps) {
  const category = categoriesIn(channel.communityId).value?.find(({ id }) => id === channel.categoryId);
  if (!category) return null;
  const syncedHint = isPrivate ? text.override.syncedPrivateHint : text.override.syncedHint;
  return (
    <Rows>
      <Row
        start={<Icon of={isSynced ? Link2 : Link2Off} />}
        title={(isSynced ? text.override.synced : text.override.notSynced)(category.name)}
        hint={isSynced ? syncedHint : text.override.notSyncedHint}
      >
        {(!isSynced || isPrivate) && (
          <Button onClick={() => openDialog(SyncOffer, { channel, category, sync })}>{text.override.syncNow}</Button>
        )}
      </Row>
    </Rows>
  );
}
