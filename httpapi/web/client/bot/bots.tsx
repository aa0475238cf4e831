import { Plus, Trash2 } from "lucide";
import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { TextField } from "../parts/field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { authorOf, nameOf, type User } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import { AddBot } from "./add-bot";
import { type BotLink, parseBotLink } from "./bot-link";

/** The page with the bots of a community. */
export function CommunityBots({ communityId }: { communityId: string }) {
  const list = useRead("bots", "bot.listInCommunity", { communityId });
  const members = list.value;
  const [linkError, setLinkError] = useState<string>();
  const notAdded = useRead("bots", "bot.list", {}).value?.filter(
    (own) => members && !own.banned && !members.some(({ user }) => user.id === own.user.id),
  );
  const add = (link: BotLink) => openDialog(AddBot, { link, communityId, onAdd: () => list.reload() });
  const addByLink = async ({ link = "" }: Values) => {
    const parsed = parseBotLink(link);
    setLinkError(parsed ? undefined : text.bot.badLink);
    if (parsed) await add(parsed);
  };
  const confirmRemoval = (bot: User) =>
    openConfirm({
      title: text.bot.removeTitle(nameOf(bot)),
      note: text.bot.removeNote,
      button: text.bot.remove,
      action: () => command("bot.remove", { communityId, botId: bot.id }).then(() => void list.reload()),
    });
  return (
    <>
      <p class={css.lead}>{text.bot.communityLead}</p>
      <section class={css.section}>
        <LoadError of={list} />
        {members?.length === 0 && <p class={css.none}>{text.bot.none}</p>}
        <Rows>
          {members?.map(({ user, ownerId }) => (
            <Row
              key={user.id}
              start={<Avatar user={user} presence />}
              title={nameOf(user)}
              hint={text.bot.ownedBy(nameOf(authorOf({ authorId: ownerId })))}
            >
              <IconButton icon={Trash2} label={text.bot.removeOf(nameOf(user))} onClick={() => confirmRemoval(user)} />
            </Row>
          ))}
        </Rows>
      </section>
      <section class={css.section}>
        <Form submit={addByLink}>
          {({ errors }) => (
            <>
              <TextField
                name="link"
                label={text.bot.linkOrId}
                hint={text.bot.linkOrIdHint}
                error={errors.link ?? linkError}
                required
                autocomplete="off"
              />
              <FormActions>
                <Button type="submit" kind="primary">
                  {text.bot.add}
                </Button>
              </FormActions>
            </>
          )}
        </Form>
      </section>
      {!!notAdded?.length && (
        <section class={css.section}>
          <h2>{text.bot.yourBots}</h2>
          <Rows>
            {notAdded.map(({ user }) => (
              <Row key={user.id} start={<Avatar user={user} />} title={nameOf(user)}>
                <IconButton
                  icon={Plus}
                  label={text.bot.addTitle(nameOf(user))}
                  onClick={() => add({ botId: user.id })}
                />
              </Row>
            ))}
          </Rows>
        </section>
      )}
    </>
  );
}
