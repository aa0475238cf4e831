import { useEffect, useState } from "preact/hooks";
import { Choice } from "../parts/choice";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import type { Import } from "../sdk/types";
import { Heading } from "../settings/heading";
import { PageHead } from "../settings/table";
import { imports, watchImports } from "../state/import";
import { text } from "../text";
import { DiscordGuide } from "./discord-guide";
import { DiscordTemplate } from "./discord-template";
import { ImportEntry } from "./entry";
import * as css from "./entry.module.css";
import { NewImport } from "./new-import";
import * as form from "./new-import.module.css";
import { type Platform, platformNames } from "./platform";

/** The page on which instance owners import exports of other chat servers. */
export function Imports() {
  useEffect(watchImports, []);
  const list = imports.value;
  return (
    <>
      <PageHead title={text.instance.imports} note={text.imports.lead} />
      {list ? <Sources entries={list} /> : imports.failure ? <LoadError of={imports} /> : <p>{text.common.loading}</p>}
    </>
  );
}

const platforms = (Object.keys(platformNames) as Platform[]).map((value) => ({ value, name: platformNames[value] }));
const methods = ["bot", "template", "file"] as const;

function Sources({ entries }: { entries: readonly Import[] }) {
  const [platform, setPlatform] = useState<Platform>(entries[0]?.source === "discord" ? "discord" : "slack");
  const [discordMethod, setDiscordMethod] = useState<(typeof methods)[number]>("bot");
  const method = platform === "discord" ? discordMethod : "file";
  const latest = method === "bot" ? entries.find(({ discord }) => discord?.guildId) : undefined;
  const others = entries.filter((entry) => entry !== latest);
  return (
    <>
      <section class={form.form}>
        <div class={form.choices}>
          <Choice label={text.imports.from} options={platforms} value={platform} onChange={setPlatform} />
          {platform === "discord" && (
            <Choice
              label={text.imports.moving.method}
              options={methods.map((value) => ({ value, name: text.imports.moving[value] }))}
              value={method}
              onChange={setDiscordMethod}
            />
          )}
        </div>
        {method === "bot" && <DiscordGuide latest={latest} />}
        {method === "template" && <DiscordTemplate />}
        {method === "file" && <NewImport key={platform} platform={platform} />}
      </section>
      {others.length > 0 && <List entries={others} newest={entries[0]} />}
    </>
  );
}

const List = ({ entries, newest }: { entries: readonly Import[]; newest?: Import }) => (
  <section class={css.imports} {...useKeptFocus<HTMLElement>()}>
    <Heading>{text.imports.all}</Heading>
    <ul class={css.list}>
      {entries.map((entry) => (
        <ImportEntry key={entry.id} entry={entry} isNewest={entry === newest} />
      ))}
    </ul>
  </section>
);
