import { Copy } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { CopyField } from "../parts/copy-field";
import { useDiscordId } from "../parts/copy-id";
import { Dialog, DialogActions } from "../parts/dialog";
import * as page from "../parts/page.module.css";
import { SelectField } from "../parts/select";
import type { BotWithToken } from "../sdk/types";
import { nameOf } from "../state/user";
import { text } from "../text";
import libraries from "./bot-libraries.json";
import * as css from "./bots.module.css";

/** Puts the addresses of this server into the lines of bot-libraries.json. */
const withAddresses = (code: string) =>
  code
    .replaceAll("{{api}}", `${location.origin}/api`)
    .replaceAll("{{cdn}}", `${location.origin}/api/cdn`)
    .replaceAll("{{gateway}}", `${location.origin.replace("http", "ws")}/gateway`);

/** The dialog that shows a new token, and how to run a Discord bot with it. */
export function BotToken({ bot, token, onClose }: BotWithToken & { onClose: () => void }) {
  const [library, setLibrary] = useState("discord.js");
  const applicationId = useDiscordId({ kind: "user", id: bot.user.id });
  const code = withAddresses(libraries.find(({ name }) => name === library)?.code ?? "");
  return (
    <Dialog title={text.bot.tokenOf(nameOf(bot.user))} onClose={onClose} wide>
      <div class={page.form}>
        <CopyField label={text.bot.token} hint={text.bot.tokenHint} value={token} />
        <BotSetup applicationId={applicationId} />
        <details class={css.more}>
          <summary>{text.bot.withoutLauncher}</summary>
          <div class={page.form}>
            <SelectField
              label={text.bot.library}
              hint={text.bot.libraryHint}
              options={libraries.map(({ name }) => ({ value: name, name }))}
              value={library}
              onChange={setLibrary}
            />
            <pre class={css.code}>{code}</pre>
            <div>
              <Button icon={Copy} onClick={() => copyAndConfirm(code)}>
                {text.bot.copyCode}
              </Button>
            </div>
          </div>
        </details>
        <DialogActions>
          <Button kind="primary" onClick={onClose}>
            {text.bot.done}
          </Button>
        </DialogActions>
      </div>
    </Dialog>
  );
}

export const BotSetup = ({ applicationId = "" }: { applicationId?: string }) => (
  <>
    <CopyField
      label={text.bot.launcher}
      hint={text.bot.launcherHint}
      value={`rookery bot run --server ${location.origin} -- COMMAND`}
    />
    <CopyField label={text.bot.applicationId} hint={text.bot.applicationIdHint} value={applicationId} />
  </>
);
