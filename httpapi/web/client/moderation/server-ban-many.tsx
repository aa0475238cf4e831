import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { useLoad } from "../parts/use-load";
import type { Report } from "../sdk/types";
import { isServerOwner, mayOnServer } from "../state/permission";
import { reportCounts } from "../state/report";
import { userOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";
import { read } from "../wire/connection";
import { banReported, ServerBanDialog } from "./server-ban";
import * as css from "./server-ban.module.css";

type Kind = Report["kind"];

/** The kinds of entries that accuse their user. */
const accusations: Kind[] = ["contacts", "message", "user"];
const maxPages = 10;

/** The button above the server's queue. */
export const BanManyButton = () =>
  mayOnServer("BAN_USER") && reportCounts.value?.some(({ communityId }) => !communityId) ? (
    <Button onClick={() => openDialog(BanMany, {})}>{text.serverBan.banMany}</Button>
  ) : null;

/** Returns the kinds of the newest open entries, by their user. */
async function loadAccused() {
  const accused = new Map<string, Set<Kind>>();
  let continuationToken: string | undefined;
  for (let pages = 0; pages < maxPages; pages++) {
    const found = await read("report.listOnServer", { status: "open", continuationToken });
    for (const { userId, kind } of found.reports)
      if (userId && accusations.includes(kind)) accused.set(userId, new Set(accused.get(userId)).add(kind));
    continuationToken = found.continuationToken;
    if (!continuationToken) break;
  }
  return [...accused];
}

/** Nothing is selected at first: anyone can file a report, and honest people meet limits. */
function BanMany({ onClose }: { onClose: () => void }) {
  const source = useLoad("reports", "accused", loadAccused);
  const [choices, setChoices] = useState<Record<string, boolean>>({});
  const accused = source.value?.filter(([id]) => !isServerOwner(userOf(id))) ?? [];
  const selected = accused.filter(([id]) => choices[id]).map(([id]) => id);
  return (
    <ServerBanDialog
      title={text.serverBan.banManyTitle}
      button={text.raid.banCount(selected.length)}
      note={`${text.report.banNote} ${text.serverBan.resolvesNote}`}
      userIds={selected}
      cleansUp
      disabled={selected.length === 0}
      ban={(terms) => banReported(selected, terms)}
      onClose={onClose}
    >
      <LoadError of={source} />
      {source.value && accused.length === 0 && <p class={page.note}>{text.serverBan.noAccused}</p>}
      {accused.length > 0 && (
        <fieldset class={css.accounts} aria-label={text.serverBan.accounts}>
          <label>
            <input
              type="checkbox"
              checked={selected.length === accused.length}
              onChange={({ currentTarget: { checked } }) =>
                setChoices(Object.fromEntries(accused.map(([id]) => [id, checked])))
              }
            />
            <b>{text.raid.selectAll}</b>
          </label>
          {accused.map(([id, kinds]) => (
            <label key={id}>
              <input
                type="checkbox"
                checked={selected.includes(id)}
                onChange={(event) => setChoices({ ...choices, [id]: event.currentTarget.checked })}
              />
              <span>
                <bdi>{userOf(id)?.username}</bdi>
                <small>{list([...kinds].map((kind) => text.report.kinds[kind]))}</small>
              </span>
            </label>
          ))}
        </fieldset>
      )}
    </ServerBanDialog>
  );
}
