import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toast, toastFailure } from "../parts/toast";
import { Failure } from "../sdk/failure";
import { maxChannelName } from "../sdk/limits";
import type { Channel } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { KeepFiles, KeepMessages } from "../settings/keep-messages";
import { afterWarning, warningForClosing } from "../settings/offline-warning";
import { afterRetentionWarning } from "../settings/retention-warning";
import { SaveBar } from "../settings/save-bar";
import { channelOf } from "../state/channel";
import { hasNamesake } from "../state/channel-name";
import { isRestricted, may, mayInCommunity } from "../state/permission";
import { text } from "../text";
import { explain } from "../text/failure";
import { AudienceChoice } from "./audience";
import { CategoryField, SlowMode, TopicField, UserLimit } from "./channel-fields";
import { ChannelPeople } from "./channel-people";
import { move } from "./move";
import { DialogWithPermissions } from "./permission-tabs";

const explainName = (reason: Failure): Values =>
  reason.errorCode === "CHANNEL_NAME_TAKEN" ? { name: explain(reason) } : {};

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
  const mayChange = may("UPDATE_CHANNEL", channel);
  // Users who can't manage permissions lack that tab. They can still limit a channel to a list of members.
  const hasPermissionsTab = mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", channel.communityId);
  const isMoved = "categoryId" in draft.changes;
  const save = async () => {
    const renamed = { ...current, name: name.trim() };
    if (isMoved && hasNamesake({ ...renamed, categoryId: categoryId || null }))
      throw new Failure("conflict", 409, "The category has such a channel.", { errorCode: "CHANNEL_NAME_TAKEN" });
    // The new name may be free only in the new category.
    const isRenamedLast =
      isMoved && renamed.name !== current.name && !hasNamesake({ ...current, categoryId: categoryId || null });
    const target = { id: channel.id };
    const rename = () =>
      isRenamedLast && draft.save("channel.update", target, ({ name }) => ({ name: name.trim() })).catch(toastFailure);
    await draft.save("channel.update", target, ({ categoryId: _, name, ...settings }) =>
      isRenamedLast ? settings : { ...settings, name: name.trim() },
    );
    if (isMoved) await move(current, { categoryId: categoryId || undefined }, rename);
    draft.reset();
    toast(text.form.saved);
  };
  const submit = () => {
    const warning = draft.changes.isPrivate ? warningForClosing([current]) : "";
    return afterRetentionWarning({ channelId: channel.id }, current, draft.changes, () => afterWarning(warning, save));
  };
  const showsPeople = !hasPermissionsTab && current.isPrivate && may("READ_MEMBER", channel);
  const overview = (
    <div class={css.form}>
      {mayChange && (
        <Form submit={submit} explainFields={explainName}>
          {({ errors }) => (
            <>
              <TextField
                {...draft.field("name")}
                label={text.channel.channelName}
                error={errors.name}
                required
                maxLength={maxChannelName}
                autocomplete="off"
              />
              {channel.type === "TEXT" && <TopicField {...draft.control("topic")} />}
              <CategoryField communityId={channel.communityId} {...draft.control("categoryId")} />
              {!hasPermissionsTab && (current.isPrivate || !isRestricted(current)) && (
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
            </>
          )}
        </Form>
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
