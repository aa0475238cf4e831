import { Plus, Settings } from "lucide";
import { useState } from "preact/hooks";
import AddBot from "../manage/add-bot";
import { type BotLink, parseBotLink } from "../manage/bot-link";
import * as page from "../manage/page.module.css";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { Confirm } from "../settings/confirm";
import { go } from "../state/route";
import { nameOf } from "../state/user";
import { bots } from "../text/bots";
import { moment } from "../text/format";
import { command } from "../wire/connection";
import type { Bot, BotWithToken } from "../wire/types";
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
        <p class={page.lead}>{bots.lead}</p>
        <Button kind="primary" onClick={() => setOpen({ is: "create" })}>
          {bots.create}
        </Button>
      </div>
      <LoadError of={list} />
      {list.value?.length === 0 && <p class={page.none}>{bots.none}</p>}
      <Rows>
        {list.value?.map((bot) => (
          <Row key={bot.user.id} start={<Avatar user={bot.user} />} title={nameOf(bot.user)} hint={stateOf(bot)}>
            {!bot.banned && (
              <Button icon={Plus} size="small" onClick={() => setOpen({ is: "add", link: { botId: bot.user.id } })}>
                {bots.addToCommunity}
              </Button>
            )}
            <IconButton
              icon={Settings}
              label={bots.settingsOf(nameOf(bot.user))}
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
          title={bots.resetTitle}
          button={bots.resetToken}
          action={() => command("bot.resetToken", { botId: open.bot.user.id }).then(showToken)}
          onClose={close}
        >
          {bots.resetNote(nameOf(open.bot.user))}
        </Confirm>
      )}
      {open?.is === "delete" && (
        <Confirm
          title={bots.deleteTitle(nameOf(open.bot.user))}
          button={bots.deleteBot}
          action={() => command("bot.delete", { botId: open.bot.user.id }).then(reload)}
          onClose={close}
        >
          {bots.deleteNote}
        </Confirm>
      )}
    </>
  );
}

function stateOf({ banned, communities, tokenUsedAt }: Bot) {
  if (banned) return bots.banned;
  return `${bots.communities(communities)} · ${tokenUsedAt ? bots.tokenUsed(moment(tokenUsedAt)) : bots.tokenUnused}`;
}

const CreateBot = ({ onCreate, onClose }: { onCreate: (issued: BotWithToken) => void; onClose: () => void }) => (
  <Dialog title={bots.create} onClose={onClose}>
    <Form submit={({ name = "" }: Values) => command("bot.create", { name }).then(onCreate)}>
      {({ errors, busy }) => (
        <>
          <TextField name="name" label={bots.name} error={errors.name} required maxLength={32} autocomplete="off" />
          <SubmitActions label={bots.create} disabled={busy} onCancel={onClose} />
        </>
      )}
    </Form>
  </Dialog>
);
