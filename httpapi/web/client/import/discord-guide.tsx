import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form, FormActions } from "../parts/form";
import { HelpLink } from "../parts/help-link";
import { useKeptFocus } from "../parts/kept-focus";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import type { DiscordBot, Import } from "../sdk/types";
import { Heading } from "../settings/heading";
import { deleteImport, importFromDiscord, isRunning } from "../state/import";
import { text } from "../text";
import { command } from "../wire/connection";
import { ArrivalSteps } from "./discord-arrivals";
import { ImportEntry } from "./entry";
import * as css from "./new-import.module.css";
import { TokenField } from "./token-field";

type Connection = DiscordBot & { token: string };

/** The steps from a Discord server to the link with which its members arrive. */
export function DiscordGuide({ latest }: { latest?: Import }) {
  const [bot, setBot] = useState<Connection>();
  const texts = text.imports.moving;
  return (
    <>
      <p class={css.about}>
        {texts.lead} <HelpLink to="moving-from-discord" />
      </p>
      <section class={css.step}>
        <Heading
          note={
            <>
              {texts.connectNote}{" "}
              <a href="https://discord.com/developers/applications" target="_blank" rel="noreferrer">
                Developer Portal
              </a>
            </>
          }
        >
          {texts.connectTitle}
        </Heading>
        <Form submit={async ({ token = "" }) => setBot({ ...(await command("import.discordBot", { token })), token })}>
          {({ errors, busy }) => (
            <>
              <TokenField error={errors.token} onInput={() => setBot(undefined)} />
              <FormActions>
                <Button type="submit" kind={bot ? "plain" : "primary"} disabled={busy}>
                  {bot ? texts.checkAgain : texts.connect}
                </Button>
              </FormActions>
            </>
          )}
        </Form>
        <div role="status" class={css.step}>
          {bot && <Findings bot={bot} />}
        </div>
      </section>
      <section class={css.step} {...useKeptFocus<HTMLElement>()}>
        <Heading note={texts.importNote}>{texts.importTitle}</Heading>
        {bot && !(latest && (isRunning(latest) || latest.state === "READY")) && (
          <ImportForm bot={bot} latest={latest} />
        )}
        {latest && (
          <ul>
            <ImportEntry key={latest.id} entry={latest} isNewest={!!bot} />
          </ul>
        )}
        {latest?.state === "READY" && (
          <p>
            <Button onClick={() => deleteImport(latest.id).catch(toastFailure)}>{texts.changeOptions}</Button>
          </p>
        )}
      </section>
      <ArrivalSteps clientId={bot?.applicationId} />
    </>
  );
}

function Findings({ bot }: { bot: DiscordBot }) {
  const texts = text.imports.moving;
  return (
    <>
      <p>
        {texts.connected(bot.name)}{" "}
        <a href={bot.installUrl} target="_blank" rel="noreferrer">
          {texts.install}
        </a>
      </p>
      {bot.guilds.length === 0 && <p class={page.error}>{texts.noGuild}</p>}
      {!bot.hasMembersIntent && <p class={page.error}>{texts.noMembers}</p>}
      {!bot.hasContentIntent && <p class={page.error}>{texts.noContent}</p>}
    </>
  );
}

function ImportForm({ bot, latest }: { bot: Connection; latest?: Import }) {
  const [guildId, setGuildId] = useState(latest?.discord?.guildId);
  const [wantsHistory, setWantsHistory] = useState(!!latest?.discord?.history);
  const [reread, setReread] = useState(false);
  const [reactions, setReactions] = useState(!latest?.discord?.skipReactions);
  const [removeDeleted, setRemoveDeleted] = useState(false);
  const guild = bot.guilds.find(({ id }) => id === guildId) ?? bot.guilds[0];
  if (!guild) return null;
  const texts = text.imports.moving;
  const history = wantsHistory && bot.hasContentIntent;
  const preview = () =>
    importFromDiscord({
      token: bot.token,
      guildId: guild.id,
      history,
      reread: history && reread,
      skipReactions: history && !reactions,
      removeDeleted: history && reread && removeDeleted,
    });

  return (
    <Form submit={preview}>
      {({ busy }) => (
        <>
          <SelectField
            label={texts.guild}
            options={bot.guilds.map(({ id, name }) => ({ value: id, name }))}
            value={guild.id}
            onChange={setGuildId}
          />
          {!guild.isAdministrator && (
            <p class={page.error} role="alert">
              {texts.noAdministrator}
            </p>
          )}
          <Rows>
            <SwitchRow
              label={texts.history}
              hint={texts.historyHint}
              checked={history}
              disabled={!bot.hasContentIntent}
              onChange={setWantsHistory}
            />
            {history && (
              <SwitchRow
                label={texts.reactions}
                hint={texts.reactionsHint}
                checked={reactions}
                onChange={setReactions}
              />
            )}
            {history && (
              <SwitchRow label={texts.reread} hint={texts.rereadHint} checked={reread} onChange={setReread} />
            )}
            {history && reread && (
              <SwitchRow
                label={texts.removeDeleted}
                hint={texts.removeDeletedHint}
                checked={removeDeleted}
                onChange={setRemoveDeleted}
              />
            )}
          </Rows>
          <FormActions>
            <Button type="submit" kind={latest ? "plain" : "primary"} disabled={busy}>
              {texts.preview}
            </Button>
          </FormActions>
        </>
      )}
    </Form>
  );
}
