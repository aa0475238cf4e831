import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import * as css from "../parts/page.module.css";
import { toastFailure } from "../parts/toast";
import { KeepFiles, KeepMessages } from "../settings/keep-messages";
import { channelOf } from "../state/channel";
import { hasNamesake } from "../state/channel-name";
import { may } from "../state/permission";
import { text } from "../text";
import { explain, explainFacts } from "../text/failure";
import { command } from "../wire/connection";
import { maxChannelName } from "../wire/limits";
import type { Channel } from "../wire/types";
import { CategoryField, PrivateSwitch, SlowMode, TopicField, UserLimit } from "./channel-fields";
import { ChannelPeople } from "./channel-people";
import { move } from "./move";
import { DialogWithPermissions } from "./permission-tabs";

/** The dialog with the settings of a channel and, if it is private, its members. */
export function EditChannel(props: { channel: Channel; firstTab?: string; onClose: () => void }) {
  const { channel, firstTab, onClose } = props;
  const current = channelOf(channel.id) ?? channel;
  const [name, setName] = useState(current.name);
  const [topic, setTopic] = useState(current.topic ?? "");
  const [categoryId, setCategoryId] = useState(current.categoryId ?? "");
  const [isPrivate, setPrivate] = useState(current.isPrivate);
  const [slowmodeSeconds, setSlowmodeSeconds] = useState(current.slowmodeSeconds);
  const [userLimit, setUserLimit] = useState(current.userLimit ?? 0);
  const [error, setError] = useState("");
  const [messageRetentionDays, setMessageRetentionDays] = useState(current.messageRetentionDays);
  const [fileRetentionDays, setFileRetentionDays] = useState(current.fileRetentionDays);
  const mayChange = may("UPDATE_CHANNEL", channel);
  const isMoved = categoryId !== (current.categoryId ?? "");
  const hasChanges =
    isMoved ||
    topic.trim() !== (current.topic ?? "") ||
    name !== current.name ||
    isPrivate !== current.isPrivate ||
    slowmodeSeconds !== current.slowmodeSeconds ||
    userLimit !== (current.userLimit ?? 0) ||
    messageRetentionDays !== current.messageRetentionDays ||
    fileRetentionDays !== current.fileRetentionDays;
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const renamed = { ...current, name: name.trim() };
    if (isMoved && hasNamesake({ ...renamed, categoryId: categoryId || null }))
      return setError(explainFacts({ code: "conflict", errorCode: "CHANNEL_NAME_TAKEN" }));
    // The new name may be free only in the new category.
    const isRenamedLast =
      isMoved && renamed.name !== current.name && !hasNamesake({ ...current, categoryId: categoryId || null });
    const rename = () =>
      isRenamedLast && command("channel.update", { id: channel.id, name: renamed.name }).catch(toastFailure);
    try {
      const settings = { topic, userLimit, isPrivate, slowmodeSeconds, messageRetentionDays, fileRetentionDays };
      await command("channel.update", {
        id: channel.id,
        name: isRenamedLast ? current.name : renamed.name,
        ...settings,
      });
      if (isMoved) await move(current, { categoryId: categoryId || undefined }, rename);
      // If the channel has just become private, the dialog stays open, because it now shows the members.
      if (current.isPrivate || !isPrivate) onClose();
    } catch (reason) {
      setError(explain(reason));
    }
  };
  const showsPeople = current.isPrivate && may("READ_MEMBER", channel);
  const overview = (
    <div class={css.form}>
      {mayChange && (
        <form class={css.form} onSubmit={submit}>
          <TextField
            name="name"
            label={text.channel.channelName}
            error={error}
            value={name}
            required
            maxLength={maxChannelName}
            autocomplete="off"
            onInput={(event) => setName(event.currentTarget.value)}
          />
          {channel.type === "TEXT" && <TopicField value={topic} onChange={setTopic} />}
          <CategoryField communityId={channel.communityId} value={categoryId} onChange={setCategoryId} />
          <PrivateSwitch value={isPrivate} onChange={setPrivate} />
          {channel.type === "TEXT" && <SlowMode value={slowmodeSeconds} onChange={setSlowmodeSeconds} />}
          {channel.type === "VOICE" && <UserLimit value={userLimit} onChange={setUserLimit} />}
          {may("DELETE_CHANNEL", channel) && (
            <>
              <KeepMessages value={messageRetentionDays} onChange={setMessageRetentionDays} />
              <KeepFiles value={fileRetentionDays} onChange={setFileRetentionDays} />
            </>
          )}
          <DialogActions>
            <Button kind="primary" type="submit" disabled={!hasChanges}>
              {text.common.save}
            </Button>
          </DialogActions>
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
