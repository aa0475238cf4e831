import { useState } from "preact/hooks";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import type { Failure } from "../sdk/failure";
import { keepUsers } from "../state/user";
import { text } from "../text";
import { explain } from "../text/failure";
import { read } from "../wire/connection";
import { SanctionDialog } from "./sanction";

/** The dialog that finds any user by username, and then opens the dialog for the ban. */
export function BanByName({ communityId, onClose }: { communityId: string; onClose: () => void }) {
  const [name, setName] = useState("");
  const [error, setError] = useState("");
  const username = name.trim().replace(/^@/, "");
  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    try {
      const user = await read("user.byName", { name: username });
      keepUsers([user]);
      onClose();
      openDialog(SanctionDialog, { communityId, userId: user.id, kind: "ban" });
    } catch (failure) {
      setError((failure as Failure).status === 404 ? text.moderation.noSuchUser : explain(failure));
    }
  };
  return (
    <Dialog title={text.moderation.banByName} onClose={onClose}>
      <form class={css.form} onSubmit={submit}>
        <p class={css.lead}>{text.moderation.banByNameHint}</p>
        <TextField
          name="username"
          label={text.moderation.username}
          autocomplete="off"
          autocapitalize="none"
          value={name}
          error={error}
          onInput={(event) => setName(event.currentTarget.value)}
        />
        <SubmitActions label={text.moderation.findUser} disabled={!username} onCancel={onClose} />
      </form>
    </Dialog>
  );
}
