import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextArea } from "../parts/field";
import { SelectField } from "../parts/select";
import { toast, toastFailure } from "../parts/toast";
import { maxCaption } from "../sdk/limits";
import type { Clip } from "../sdk/types";
import { text } from "../text";
import { command } from "../wire/connection";
import { destinationOf, useTargets } from "./target";

/** The dialog that posts a clip from the library in a channel or in direct messages. */
export function ShareClip({ clip, onClose }: { clip: Clip; onClose: () => void }) {
  const targets = useTargets();
  const [chosen, setChosen] = useState("");
  const [caption, setCaption] = useState("");
  const target = chosen || targets[0]?.value || "";
  const share = async () => {
    await command("clip.share", { clipId: clip.id, caption: caption.trim(), ...destinationOf(target) });
    toast(text.call.posted);
    onClose();
  };
  return (
    <Dialog title={text.call.shareClip} onClose={onClose}>
      <SelectField label={text.call.postTo} options={targets} value={target} onChange={setChosen} />
      <TextArea
        label={text.call.saySomething}
        name="words"
        placeholder={text.call.optional}
        value={caption}
        maxLength={maxCaption}
        onInput={(event) => setCaption(event.currentTarget.value)}
      />
      <DialogActions>
        <Button onClick={onClose}>{text.common.cancel}</Button>
        <Button kind="primary" disabled={!target} onClick={() => share().catch(toastFailure)}>
          {text.call.postClip}
        </Button>
      </DialogActions>
    </Dialog>
  );
}
