import { Hash, MessagesSquare, Volume2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Cards } from "../parts/cards";
import { Dialog, DialogActions, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { maxChannelName } from "../sdk/limits";
import type { Channel } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { channelsIn } from "../state/channel";
import { mayInCommunity } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import { plain } from "../text/rich";
import { command } from "../wire/connection";
import { loadAccessToCopy } from "./access";
import { Audience, AudienceChoice } from "./audience";
import { type AccessDraft, audienceOf, withAudience } from "./audience-draft";
import { CategoryField, SlowMode, UserLimit } from "./channel-fields";
import { ChannelPeople } from "./channel-people";
import { type Preset, Presets, presetOf, presetsFor, requestFor } from "./presets";

interface Props {
  communityId: string;
  /** The category that is chosen at first. */
  categoryId?: string;
  /** The channel whose settings and permissions the new one starts with. */
  original?: Channel;
  onClose: () => void;
}

const kindOf = ({ forum, type }: Channel) => (forum ? "FORUM" : type);

/** The kind that all channels of a category have, or else text. */
function commonKindIn(communityId: string, categoryId: string) {
  const channels = channelsIn(communityId).value?.filter((one) => one.categoryId === categoryId && !one.archivedAt);
  const [kind = "TEXT", other] = new Set(channels?.map(kindOf));
  return other ? "TEXT" : kind;
}

/** The dialog that creates a channel and opens it. */
export function NewChannel({ communityId, categoryId: firstCategory = "", original, onClose }: Props) {
  const [categoryId, setCategoryId] = useState(original?.categoryId ?? firstCategory);
  const [kind, setKind] = useState(() => (original ? kindOf(original) : commonKindIn(communityId, firstCategory)));
  const type = kind === "VOICE" ? "VOICE" : "TEXT";
  const mayOverride = mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", communityId);
  const model = original ?? (categoryId ? { id: categoryId, communityId } : undefined);
  const access = useLoad("settings", `${model?.id} ${mayOverride}`, async () =>
    model && mayOverride ? loadAccessToCopy(model) : null,
  );
  const [audience, setAudience] = useState<AccessDraft>();
  const inherited = access.value?.overrides ?? [];
  const inheritedPreset = presetOf(access.value?.preset ?? "NORMAL", inherited);
  const [chosenPreset, choosePreset] = useState<Preset>();
  const preset = presetsFor(type).find((one) => one === chosenPreset && one !== inheritedPreset);
  const overrides = withAudience(preset ? [] : inherited, audienceOf(audience?.overrides ?? inherited));
  const draft = { overrides, isPrivate: (audience ?? access.value)?.isPrivate ?? false, unlisted: [] };
  const [slowmodeSeconds, setSlowmodeSeconds] = useState(original?.slowmodeSeconds ?? 0);
  const [userLimit, setUserLimit] = useState(original?.userLimit ?? 0);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    setBusy(true);
    try {
      const slow = type === "TEXT" ? slowmodeSeconds : 0;
      const channel = await command(kind === "FORUM" ? "forum.create" : "channel.create", {
        communityId,
        name,
        type,
        categoryId: categoryId || undefined,
        ...(mayOverride && (original || audience || preset) && requestFor(inheritedPreset, overrides)),
        isPrivate: draft.isPrivate,
        topic: original?.topic ?? undefined,
        slowmodeSeconds: slow,
        ...(type === "VOICE" && { userLimit }),
      });
      if (preset && preset !== "NORMAL") await command("override.set", { id: channel.id, preset }).catch(toastFailure);
      if (original) await copySettings(original, channel).catch(toastFailure);
      onClose();
      if (type === "TEXT") go(pathOf.channel(communityId, channel.id));
      if (channel.isPrivate && !mayOverride) openDialog(ChannelEntry, { channel });
    } catch (reason) {
      setError(explain(reason));
      setBusy(false);
    }
  };
  return (
    <Dialog title={original ? text.channel.duplicate : text.channel.newChannel} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <Cards
          label={text.channel.kind}
          value={kind}
          onChange={setKind}
          options={[
            { value: "TEXT", name: text.channel.textChannel, hint: text.channel.textChannelHint, icon: Hash },
            { value: "FORUM", name: text.forum.forum, hint: text.forum.forumHint, icon: MessagesSquare },
            { value: "VOICE", name: text.channel.voiceChannel, hint: text.channel.voiceChannelHint, icon: Volume2 },
          ]}
        />
        <TextField
          name="name"
          label={text.channel.channelName}
          error={error}
          defaultValue={original && plain(text.channel.copyName(original.name))}
          autofocus
          required
          maxLength={maxChannelName}
          autocomplete="off"
        />
        <CategoryField communityId={communityId} value={categoryId} onChange={setCategoryId} />
        <LoadError of={access} />
        {mayOverride ? (
          <Audience communityId={communityId} draft={draft} onChange={setAudience} />
        ) : (
          <AudienceChoice isLimited={draft.isPrivate} onChange={(isPrivate) => setAudience({ ...draft, isPrivate })} />
        )}
        {mayOverride && <Presets type={type} value={preset ?? inheritedPreset} onChoose={choosePreset} />}
        {type === "TEXT" && <SlowMode value={slowmodeSeconds} onChange={setSlowmodeSeconds} />}
        {type === "VOICE" && <UserLimit value={userLimit} onChange={setUserLimit} />}
        <SubmitActions label={text.channel.create} disabled={busy || !access.isCurrent} onCancel={onClose} />
      </form>
    </Dialog>
  );
}

/** Copies the settings that a channel can't be created with. */
async function copySettings(original: Channel, { id, forum, communityId }: Channel) {
  const { slowmodeInThreads, messageRetentionDays, fileRetentionDays } = original;
  const retention =
    mayInCommunity("DELETE_CHANNEL", communityId) && (messageRetentionDays ?? fileRetentionDays)
      ? { messageRetentionDays, fileRetentionDays }
      : undefined;
  if (slowmodeInThreads || retention) await command("channel.update", { id, slowmodeInThreads, ...retention });
  if (forum && original.forum)
    await command("forum.update", {
      id,
      ...original.forum,
      tags: original.forum.tags.map((tag) => ({ ...tag, id: newUuid() })),
    });
}

/** The dialog in which a user who can't manage permissions adds members to their new private channel. */
function ChannelEntry({ channel, onClose }: { channel: Channel; onClose: () => void }) {
  return (
    <Dialog title={text.channel.channelTitle(channel.name)} onClose={onClose}>
      <ChannelPeople channel={channel} />
      <DialogActions>
        <Button kind="primary" onClick={onClose}>
          {text.common.done}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
