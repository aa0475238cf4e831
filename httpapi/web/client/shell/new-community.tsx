import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { toastFailure } from "../parts/toast";
import { createCommunity } from "../state/community";
import { go, pathOf } from "../state/route";
import { text } from "../text";

/** The dialog that creates a community. */
export function NewCommunity({ onClose }: { onClose: () => void }) {
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget as HTMLFormElement).get("name"));
    const community = await createCommunity({ name });
    onClose();
    go(pathOf.community(community.id));
  };
  return (
    <Dialog title={text.chat.addCommunity} onClose={onClose}>
      <form onSubmit={(event) => submit(event).catch(toastFailure)}>
        <TextField name="name" label={text.chat.communityName} required maxLength={100} />
        <DialogActions>
          <Button kind="primary" type="submit">
            {text.chat.found}
          </Button>
        </DialogActions>
      </form>
    </Dialog>
  );
}
