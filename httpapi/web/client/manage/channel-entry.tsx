import { text } from "../text";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import type { Channel } from "../wire/types";
import { ChannelPeople } from "./channel-people";

/** The dialog after creating a private channel, in which the user adds members. */
export default function ChannelEntry({ channel, onClose }: { channel: Channel; onClose: () => void }) {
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
