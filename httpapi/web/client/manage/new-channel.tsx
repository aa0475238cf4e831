import { Hash, Volume2 } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { explain } from "../text/failure";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import { Cards } from "./cards";
import { PrivateSwitch, SlowMode } from "./channel-fields";
import { openDialog } from "./open";
import * as css from "./page.module.css";

/** The dialog that creates a channel and opens it. */
export default function NewChannel({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const [type, setType] = useState<"TEXT" | "VOICE">("TEXT");
  const [isPrivate, setPrivate] = useState(false);
  const [slowmodeSeconds, setSlowmodeSeconds] = useState(0);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name")).trim();
    setBusy(true);
    try {
      const slow = type === "TEXT" ? slowmodeSeconds : 0;
      const channel = await command("channel.create", {
        communityId,
        name,
        type,
        isPrivate,
        slowmodeSeconds: slow,
      });
      onClose();
      if (type === "TEXT") go(pathOf.channel(communityId, channel.id));
      if (isPrivate) void openDialog(() => import("./channel-entry"), { channel });
    } catch (reason) {
      setError(explain(reason));
      setBusy(false);
    }
  };
  return (
    <Dialog title={manage.newChannel} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <Cards
          label={manage.kind}
          value={type}
          onChange={setType}
          options={[
            { value: "TEXT", name: manage.textChannel, hint: manage.textChannelHint, icon: Hash },
            { value: "VOICE", name: manage.voiceChannel, hint: manage.voiceChannelHint, icon: Volume2 },
          ]}
        />
        <TextField
          name="name"
          label={manage.channelName}
          error={error}
          autofocus
          required
          maxLength={100}
          autocomplete="off"
        />
        <PrivateSwitch value={isPrivate} onChange={setPrivate} />
        {type === "TEXT" && <SlowMode value={slowmodeSeconds} onChange={setSlowmodeSeconds} />}
        <DialogActions>
          <Button kind="quiet" onClick={onClose}>
            {text.common.cancel}
          </Button>
          <Button kind="primary" type="submit" disabled={busy}>
            {manage.create}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
