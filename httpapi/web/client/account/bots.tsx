import { Plus, Settings } from "lucide";
import { useState } from "preact/hooks";
import { AddBot } from "../bot/add-bot";
import { type BotLink, parseBotLink } from "../bot/bot-link";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { maxBotName } from "../sdk/limits";
import type { Bot, BotWithToken } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { go } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import { BotEdit } from "./bot-edit";
import { BotToken } from "./bot-token";

/** The open dialog. */
type Open =
  | { is: "create" }
  | { is: "edit" | "reset" | "delete"; bot: Bot }
  | { is: "token"; issued: BotWithToken }
  | { is: "add"; link: BotLink };

/** The page with the user's bots. A link to a bot leads here, and opens the dialog that adds it to a community. */
export function Bots() {
  const list = useRead("bots", "bot.list", {});
  const [open, setOpen] = useState<Open | undefined>(() => {
    const link = parseBotLink(location.search);
    return link && { is: "add", link };
  });
  const reload = () => void list.reload();
  // A dialog that has made room for the next one must not close that.
  const close = () => {
    setOpen((current) => (current === open ? undefined : current));
    if (location.search) go("/settings/bots", { replace: true });
  };
  const showToken = (issued: BotWithToken) => {
    setOpen({ is: "token", issued });
    reload();
  };
  return (
    <>
      <div class={page.toolbar}>
        <p class={page.lead}>{text.bot.lead}</p>
        <Button kind="primary" onClick={() => setOpen({ is: "create" })}>
          {text.bot.create}
        </Button>
      </div>
      <LoadError of={list} />
      {list.value?.length === 0 && <p class={page.none}>{text.bot.none}</p>}
      <Rows>
        {list.value?.map((bot) => (
          <Row key={bot.user.id} start={<Avatar user={bot.user} />} title={nameOf(bot.user)} hint={stateOf(bot)}>
            {!bot.banned && (
              <Button icon={Plus} size="small" onClick={() => setOpen({ is: "add", link: { botId: bot.user.id } })}>
                {text.bot.addToCommunity}
              </Button>
            )}
            <IconButton
              icon={Settings}
              label={text.bot.settingsOf(nameOf(bot.user))}
              onClick={() => setOpen({ is: "edit", bot })}
            />
          </Row>
        ))}
      </Rows>
      {open?.is === "create" && <CreateBot onCreate={showToken} onClose={close} />}
      {open?.is === "token" && <BotToken {...open.issued} onClose={close} />}
      {open?.is === "add" && <AddBot link={open.link} onAdd={reload} onClose={close} />}
      {open?.is === "edit" && (
        <BotEdit
          bot={open.bot}
          onSave={reload}
          onReset={() => setOpen({ ...open, is: "reset" })}
          onDelete={() => setOpen({ ...open, is: "delete" })}
          onClose={close}
        />
      )}
      {open?.is === "reset" && (
        <Confirm
          title={text.bot.resetTitle}
          button={text.bot.resetToken}
          action={() => command("bot.resetToken", { botId: open.bot.user.id }).then(showToken)}
          onClose={close}
        >
          {text.bot.resetNote(nameOf(open.bot.user))}
        </Confirm>
      )}
      {open?.is === "delete" && (
        <Confirm
          title={text.bot.deleteTitle(nameOf(open.bot.user))}
          button={text.bot.deleteBot}
          action={() => command("bot.delete", { botId: open.bot.user.id }).then(reload)}
          onClose={close}
        >
          {text.bot.deleteNote}
        </Confirm>
      )}
    </>
  );
}

function stateOf({ banned, communities, tokenUsedAt }: Bot) {
  if (banned) return text.bot.banned;
  return `${text.bot.communities(communities)} · ${tokenUsedAt ? text.bot.tokenUsed(moment(tokenUsedAt)) : text.bot.tokenUnused}`;
}

const CreateBot = ({ onCreate, onClose }: { onCreate: (issued: BotWithToken) => void; onClose: () => void }) => (
  <Dialog title={text.bot.create} onClose={onClose}>
    <Form submit={({ name = "" }: Values) => command("bot.create", { name }).then(onCreate)}>
      {({ errors, busy }) => (
        <>
          <TextField
            name="name"
            label={text.bot.name}
            error={errors.name}
            required
            maxLength={maxBotName}
            autocomplete="off"
          />
          <SubmitActions label={text.bot.create} disabled={busy} onCancel={onClose} />
        </>
      )}
    </Form>
  </Dialog>
);
