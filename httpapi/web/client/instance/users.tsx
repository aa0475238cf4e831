import { ChevronRight } from "lucide";
import { useState } from "preact/hooks";
import { EvasionHint, reloadEvasionHints } from "../moderation/evasion-hint";
import { Avatar } from "../parts/avatar";
import { BotTag } from "../parts/bot-tag";
import { Choice } from "../parts/choice";
import { Icon } from "../parts/icon";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import type { AdminUser, ListAccounts } from "../sdk/types";
import { PageHead, SearchBox, Table } from "../settings/table";
import * as css from "../settings/table.module.css";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { isOnline } from "../state/presence";
import { nameOf } from "../state/user";
import { text } from "../text";
import { ago, bytes } from "../text/format";
import { read } from "../wire/connection";
import { InviteButton } from "./invite-button";
import { TrashedUsers } from "./trashed-users";
import { UserDialog } from "./user";

const filters = { all: {}, owners: { role: "OWNER" }, banned: { banned: "true" }, deleted: {} } satisfies Record<
  string,
  ListAccounts
>;
type Filter = keyof typeof filters;

/** The page with all accounts on the server. */
export function Users() {
  const [typed, setTyped] = useState("");
  const [filter, setFilter] = useState<Filter>("all");
  const [openId, setOpenId] = useState<string>();
  const search = useDebounced(typed.trim());
  const users = usePages<AdminUser>("users", `${filter} ${search}`, async (continuationToken) => {
    const page = await read("user.adminList", { ...filters[filter], search: search || undefined, continuationToken });
    return { rows: page.users, next: page.continuationToken };
  });
  const chosen = users.rows?.find(({ id }) => id === openId);
  return (
    <>
      <PageHead title={text.instance.users}>
        <InviteButton />
      </PageHead>
      <div class={css.tools}>
        {filter !== "deleted" && <SearchBox label={text.instance.findUsers} value={typed} onInput={setTyped} />}
        <Choice
          label={text.instance.show}
          value={filter}
          options={[
            { value: "all", name: text.instance.everybody },
            { value: "owners", name: text.instance.owners },
            { value: "banned", name: text.instance.banned },
            ...(isServerOwner(me.value) ? [{ value: "deleted" as const, name: text.accountTrash.filter }] : []),
          ]}
          onChange={setFilter}
        />
      </div>
      {filter === "deleted" ? (
        <TrashedUsers />
      ) : (
        <Table
          {...users}
          none={text.instance.nobody}
          head={
            <div class={`${css.head} ${css.users}`} aria-hidden="true">
              <span />
              <span>{text.instance.name}</span>
              <span>{text.instance.lastHere}</span>
              <span>{text.instance.storage}</span>
            </div>
          }
        >
          {(user) => <UserRow key={user.id} user={user} onOpen={() => setOpenId(user.id)} />}
        </Table>
      )}
      {chosen && (
        <UserDialog
          user={chosen}
          onChange={(next) => {
            users.change((user) => (user.id === chosen.id ? next : user));
            reloadEvasionHints();
          }}
          onRestore={() => {
            setOpenId(undefined);
            users.source.invalidate();
          }}
          onClose={() => setOpenId(undefined)}
        />
      )}
    </>
  );
}

const UserRow = ({ user, onOpen }: { user: AdminUser; onOpen: () => void }) => (
  <button type="button" class={`${css.row} ${css.users}`} onClick={onOpen}>
    <Avatar user={user} presence />
    <span class={css.name}>
      <b>
        {nameOf(user)} <BotTag of={user} />
      </b>
      <small dir="auto">{user.email ?? (nameOf(user) !== user.username && user.username)}</small>
      <EvasionHint userId={user.id} />
    </span>
    <span class={css.wide}>
      {isOnline(user.id) ? text.instance.now : user.lastSeen ? ago(user.lastSeen) : text.instance.never}
    </span>
    <span class={css.wide}>{bytes(user.storageUsedBytes)}</span>
    <Tag user={user} />
    <Icon of={ChevronRight} />
  </button>
);

/** The state of an account, if it is special. */
function Tag({ user }: { user: AdminUser }) {
  if (user.deletingSince) return <span class={css.tagDanger}>{text.instance.isDeleting}</span>;
  if (user.banned) return <span class={css.tagDanger}>{text.instance.isBanned}</span>;
  return isServerOwner(user) ? <span class={css.tag}>{text.instance.isOwner}</span> : <span />;
}
