import { Copy } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { CopyField } from "../parts/copy-field";
import { Dialog, DialogActions } from "../parts/dialog";
import * as page from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import { nameOf } from "../state/user";
import { text } from "../text";
import type { BotWithToken } from "../wire/types";
import libraries from "./bot-libraries.json";
import * as css from "./bots.module.css";

/** Puts the addresses of this server into the lines of bot-libraries.json. */
const withAddresses = (code: string) =>
  code
    .replaceAll("{{api}}", `${location.origin}/api`)
    .replaceAll("{{cdn}}", `${location.origin}/api/cdn`)
    .replaceAll("{{gateway}}", `${location.origin.replace("http", "ws")}/gateway`);

/** The dialog that shows a new token, and the lines that point a Discord library at this server. */
export function BotToken({ bot, token, onClose }: BotWithToken & { onClose: () => void }) {
  const [library, setLibrary] = useState("discord.js");
  const code = withAddresses(libraries.find(({ name }) => name === library)?.code ?? "");
  return (
    <Dialog title={text.bot.tokenOf(nameOf(bot.user))} onClose={onClose} wide>
      <div class={page.form}>
        <CopyField label={text.bot.token} hint={text.bot.tokenHint} value={token} />
        <SelectField
          label={text.bot.library}
          hint={text.bot.libraryHint}
          options={libraries.map(({ name }) => ({ value: name, name }))}
          value={library}
          onChange={setLibrary}
        />
        <pre class={css.code}>{code}</pre>
        <DialogActions>
          <Button icon={Copy} onClick={() => copyAndConfirm(code)}>
            {text.bot.copyCode}
          </Button>
          <Button kind="primary" onClick={onClose}>
            {text.bot.done}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}
