import { Hash, MessagesSquare, Volume2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Cards } from "../parts/cards";
import { Dialog, DialogActions, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { mayInCommunity } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import { command } from "../wire/connection";
import { maxChannelName } from "../wire/limits";
import type { Channel } from "../wire/types";
import { CategoryField, PrivateSwitch, SlowMode, UserLimit } from "./channel-fields";
import { ChannelPeople } from "./channel-people";
import { type Preset, Presets, presetsFor } from "./presets";

interface Props {
  communityId: string;
  /** The category that is chosen at first. */
  categoryId?: string;
  onClose: () => void;
}

/** The dialog that creates a channel and opens it. */
function NewChannel({ communityId, categoryId: firstCategory = "", onClose }: Props) {
  const [categoryId, setCategoryId] = useState(firstCategory);
  const [kind, setKind] = useState<"TEXT" | "FORUM" | "VOICE">("TEXT");
  const type = kind === "VOICE" ? "VOICE" : "TEXT";
  const [chosenPreset, choosePreset] = useState<Preset>("NORMAL");
  const preset = presetsFor(type).includes(chosenPreset) ? chosenPreset : "NORMAL";
  const [isPrivate, setPrivate] = useState(false);
  const [slowmodeSeconds, setSlowmodeSeconds] = useState(0);
  const [userLimit, setUserLimit] = useState(0);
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
        preset: preset === "NORMAL" ? undefined : preset,
        isPrivate,
        slowmodeSeconds: slow,
        ...(type === "VOICE" && { userLimit }),
      });
      onClose();
      if (type === "TEXT") go(pathOf.channel(communityId, channel.id));
      if (isPrivate) openDialog(ChannelEntry, { channel });
    } catch (reason) {
      setError(explain(reason));
      setBusy(false);
    }
  };
  return (
    <Dialog title={text.channel.newChannel} onClose={onClose}>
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
          autofocus
          required
          maxLength={maxChannelName}
          autocomplete="off"
        />
        <CategoryField communityId={communityId} value={categoryId} onChange={setCategoryId} />
        {mayInCommunity("MANAGE_CHANNEL_PERMISSIONS", communityId) && (
          <Presets type={type} value={preset} inherits={!!categoryId} onChoose={choosePreset} />
        )}
        <PrivateSwitch value={isPrivate} onChange={setPrivate} />
        {type === "TEXT" && <SlowMode value={slowmodeSeconds} onChange={setSlowmodeSeconds} />}
        {type === "VOICE" && <UserLimit value={userLimit} onChange={setUserLimit} />}
        <SubmitActions label={text.channel.create} disabled={busy} onCancel={onClose} />
      </form>
    </Dialog>
  );
}

export const openNewChannel = (communityId: string, categoryId?: string) =>
  openDialog(NewChannel, { communityId, categoryId });

/** The dialog after creating a private channel, in which the user adds members. */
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
