import { useState } from "preact/hooks";
import { TextField } from "../parts/field";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { maxChannelName } from "../sdk/limits";
import type { Channel } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { KeepFiles, KeepMessages } from "../settings/keep-messages";
import { afterWarning, warningForClosing } from "../settings/offline-warning";
import { afterRetentionWarning } from "../settings/retention-warning";
import { SaveBar } from "../settings/save-bar";
import { channelOf } from "../state/channel";
import { hasNamesake } from "../state/channel-name";
import { may, mayInCommunity, permissionsOf } from "../state/permission";
import { text } from "../text";
import { explain, explainFacts } from "../text/failure";
import { command } from "../wire/connection";
import { AudienceChoice } from "./audience";
import { CategoryField, SlowMode, TopicField, UserLimit } from "./channel-fields";
import { ChannelPeople } from "./channel-people";
import { move } from "./move";
import { DialogWithPermissions } from "./permission-tabs";

/** The dialog with the settings of a channel and, if it is private, its members. */
export function EditChannel(props: { channel: Channel; firstTab?: string; onClose: () => void }) {
  const { channel, firstTab, onClose } = props;
  const current = channelOf(channel.id) ?? channel;
  const { slowmodeInThreads = false, userLimit = 0 } = current;
  const draft = useDraft({
    ...current,
    topic: current.topic ?? "",
    categoryId: current.categoryId ?? "",
    slowmodeInThreads,
    userLimit,
  });
  const { name, categoryId } = draft.values;
  const [error, setError] = useState("");
  const mayChange = may("UPDATE_CHANNEL", channel);
  // Users who can't manage permissions lack that tab. They can still limit a channel to a list of members.
  const hasPermissionsTab = mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", channel.communityId);
  const isMoved = "categoryId" in draft.changes;
  const save = async () => {
    const renamed = { ...current, name: name.trim() };
    if (isMoved && hasNamesake({ ...renamed, categoryId: categoryId || null }))
      return setError(explainFacts({ code: "conflict", errorCode: "CHANNEL_NAME_TAKEN" }));
    // The new name may be free only in the new category.
    const isRenamedLast =
      isMoved && renamed.name !== current.name && !hasNamesake({ ...current, categoryId: categoryId || null });
    const rename = () =>
      isRenamedLast && command("channel.update", { id: channel.id, name: renamed.name }).catch(toastFailure);
    try {
      const { categoryId: _, ...settings } = draft.changes;
      await command("channel.update", {
        ...settings,
        id: channel.id,
        name: isRenamedLast ? current.name : renamed.name,
      });
      if (isMoved) await move(current, { categoryId: categoryId || undefined }, rename);
      setError("");
      draft.reset();
      toast(text.form.saved);
    } catch (reason) {
      setError(explain(reason));
    }
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const warning = draft.changes.isPrivate ? warningForClosing([current]) : "";
    return afterRetentionWarning({ channelId: channel.id }, current, draft.changes, () => afterWarning(warning, save));
  };
  const showsPeople = !hasPermissionsTab && current.isPrivate && may("READ_MEMBER", channel);
  const overview = (
    <div class={css.form}>
      {mayChange && (
        <form class={css.form} onSubmit={submit}>
          <TextField
            {...draft.field("name")}
            label={text.channel.channelName}
            error={error}
            required
            maxLength={maxChannelName}
            autocomplete="off"
          />
          {channel.type === "TEXT" && <TopicField {...draft.control("topic")} />}
          <CategoryField communityId={channel.communityId} {...draft.control("categoryId")} />
          {!hasPermissionsTab && !permissionsOf(channel)?.restricted && (
            <AudienceChoice isLimited={draft.values.isPrivate} onChange={(isPrivate) => draft.set({ isPrivate })} />
          )}
          {draft.changes.isPrivate && <p class={css.note}>{text.channel.privateHint}</p>}
          {channel.type === "TEXT" && <SlowMode {...draft.control("slowmodeSeconds")} />}
          {draft.values.slowmodeSeconds > 0 && (
            <Rows>
              <SwitchRow
                label={text.channel.slowThreads}
                checked={draft.values.slowmodeInThreads}
                onChange={draft.control("slowmodeInThreads").onChange}
              />
            </Rows>
          )}
          {channel.type === "VOICE" && <UserLimit {...draft.control("userLimit")} />}
          {may("DELETE_CHANNEL", channel) && (
            <>
              <KeepMessages {...draft.control("messageRetentionDays")} />
              <KeepFiles {...draft.control("fileRetentionDays")} />
            </>
          )}
          <SaveBar {...draft.bar} />
        </form>
      )}
      {showsPeople && <ChannelPeople channel={current} />}
    </div>
  );
  return (
    <DialogWithPermissions
      title={text.channel.channelTitle(current.name)}
      of={current}
      firstTab={firstTab}
      onClose={onClose}
    >
      {(mayChange || showsPeople) && overview}
    </DialogWithPermissions>
  );
}
