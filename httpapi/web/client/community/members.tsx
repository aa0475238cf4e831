import { Ellipsis } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { ModerationItems } from "../moderation/moderate";
import { Button, IconButton } from "../parts/button";
import { CopyId } from "../parts/copy-id";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { Menu } from "../parts/menu";
import { openDialog } from "../parts/open";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { roleName } from "../role/role-name";
import type { BrowseMembers, Membership } from "../sdk/types";
import { PersonRow } from "../settings/person";
import { communityOf } from "../state/community";
import { roleSummaries, rolesOf } from "../state/member-role";
import { keepMembers, nameIn } from "../state/nickname";
import { mayInCommunity } from "../state/permission";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { on, read } from "../wire/connection";
import type { MemberSelection } from "./bulk-roles";
import { BulkRoles } from "./bulk-roles";
import * as own from "./members.module.css";
import { PendingMember } from "./pending";

const pageSize = 50;

/** By community, so that the list is the same after a look at a member's page. */
const lastViews = new Map<string, { query: string; filter: string }>();

const noMembers: MemberSelection = { isAll: false, toggled: [] };

const optionsOf = <T extends string>(names: Record<T, string>) =>
  (Object.entries(names) as [T, string][]).map(([value, name]) => ({ value, name }));

const Checkbox = ({ label, ...input }: { label: string; checked: boolean; onChange: () => void }) => (
  <label class={own.check}>
    <input type="checkbox" aria-label={label} {...input} />
  </label>
);

/** The page on which moderators find members and change their roles. */
export function Members({ communityId }: { communityId: string }) {
  const [query, setQuery] = useState(lastViews.get(communityId)?.query ?? "");
  const search = useDebounced(query.trim(), 150);
  const [filter, setFilter] = useState(lastViews.get(communityId)?.filter ?? "");
  const [order, setOrder] = useState<keyof typeof text.member.orders>("newest");
  lastViews.set(communityId, { query, filter });
  const wanted: BrowseMembers = {
    communityId,
    query: search,
    order,
    [filter in text.member.statuses ? "status" : "roleId"]: filter || undefined,
  };
  const key = JSON.stringify(wanted);
  const {
    rows: members,
    source,
    more,
  } = usePages("members", key, async (offset = "0") => {
    const found = await read("member.browse", { ...wanted, offset: Number(offset), limit: pageSize });
    keepMembers(communityId, found.members);
    const end = Number(offset) + pageSize;
    return {
      rows: found.members.map((member) => ({ ...member, total: found.total })),
      next: found.members.length === pageSize && end !== found.total ? `${end}` : undefined,
    };
  });
  const departedIds = useDeparted(communityId);
  const distinct = members && [...new Map(members.map((member) => [member.userId, member])).values()]; // a join shifts the pages
  const shown = distinct?.filter(({ userId }) => !departedIds.has(userId));
  const total = (members?.[0]?.total ?? 0) - (distinct?.length ?? 0) + (shown?.length ?? 0);
  const [selection, select] = useState(noMembers);
  // The members of several searches can be collected, but "all" means those of one.
  useLayoutEffect(() => select((before) => (before.isAll ? noMembers : before)), [key]);
  const count = selection.isAll ? total - selection.toggled.length : selection.toggled.length;
  const toggle = (id: string) =>
    select(({ isAll, toggled }) => ({
      isAll,
      toggled: toggled.includes(id) ? toggled.filter((other) => other !== id) : [...toggled, id],
    }));
  const onDone = () => {
    select(noMembers);
    source.invalidate();
  };
  const mayAssign = mayInCommunity("UPDATE_MEMBER", communityId);
  const roles = roleSummaries(communityId).value?.filter((role) => !isMemberRole(role)) ?? [];
  return (
    <>
      <div class={own.filters}>
        <TextField
          name="query"
          type="search"
          label={text.member.findMember}
          value={query}
          maxLength={100}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
        <SelectField
          label={text.member.filter}
          value={filter}
          onChange={setFilter}
          options={[
            { value: "", name: text.member.allMembers },
            ...optionsOf(text.member.statuses),
            ...roles.map((role) => ({ value: role.id, name: `@${roleName(role)}` })),
          ]}
        />
        <SelectField
          label={text.member.order}
          value={order}
          onChange={setOrder}
          options={optionsOf(text.member.orders)}
        />
      </div>
      <div class={own.actions}>
        {mayAssign && (
          <Checkbox
            label={text.raid.selectAll}
            checked={selection.isAll}
            onChange={() => select({ isAll: !selection.isAll, toggled: [] })}
          />
        )}
        <span role="status">{count > 0 ? text.member.selected(count) : members && text.member.memberCount(total)}</span>
        {count > 0 && (
          <Button onClick={() => openDialog(BulkRoles, { wanted, selection, count, onDone })}>
            {text.member.bulkRoles}
          </Button>
        )}
      </div>
      <LoadError of={source} />
      {shown?.length === 0 && <p class={css.none}>{text.member.nobodyFound}</p>}
      <Rows>
        {shown?.map((member) => (
          <MemberRow key={member.userId} communityId={communityId} member={member}>
            {mayAssign && (
              <Checkbox
                label={text.raid.select(member.user?.username ?? "")}
                checked={selection.isAll !== selection.toggled.includes(member.userId)}
                onChange={() => toggle(member.userId)}
              />
            )}
          </MemberRow>
        ))}
      </Rows>
      {more && (
        <p class={css.none}>
          <Button onClick={more}>{text.member.showMore}</Button>
        </p>
      )}
    </>
  );
}

/** The open pages that want to know who leaves, with their communities. */
const departureListeners = new Map<(userId: string) => void, string>();
const departed = ({ communityId, userId }: { communityId: string; userId: string }) => {
  for (const [listener, community] of departureListeners) if (community === communityId) listener(userId);
};
on("userKicked", departed);
on("userBanned", departed);

/** The ids of the people who have left the community since the page was opened. */
function useDeparted(communityId: string): ReadonlySet<string> {
  const [left, setLeft] = useState<ReadonlySet<string>>(new Set());
  useEffect(() => {
    const handleDeparture = (userId: string) => setLeft((before) => new Set(before).add(userId));
    departureListeners.set(handleDeparture, communityId);
    return () => void departureListeners.delete(handleDeparture);
  }, [communityId]);
  return left;
}

/** A member with his roles and a menu. */
function MemberRow({
  communityId,
  member,
  children,
}: {
  communityId: string;
  member: Membership;
  children: ComponentChildren;
}) {
  const [anchor, setAnchor] = useState<Element>();
  const id = member.userId;
  const name = nameIn(communityId, userOf(id));
  const roles = rolesOf(communityId, id).filter((role) => !isMemberRole(role));
  return (
    <PersonRow before={children} userId={id} linkIn={communityId} about={text.member.since(moment(member.joinedAt))}>
      {member.pending && <PendingMember communityId={communityId} userId={id} name={name} />}
      <span class={css.tags}>
        {communityOf(communityId)?.ownerId === id && <span class={css.tag}>{text.owner.title}</span>}
        {roles.map((role) => (
          <span key={role.id} class={css.tag}>
            {roleName(role)}
          </span>
        ))}
      </span>
      <IconButton
        icon={Ellipsis}
        label={text.member.actionsFor(name)}
        aria-haspopup="menu"
        aria-expanded={!!anchor}
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && (
        <Menu anchor={anchor} label={name} onClose={() => setAnchor(undefined)}>
          <CopyId kind="user" id={id} communityId={communityId} />
          <ModerationItems communityId={communityId} userId={id} />
        </Menu>
      )}
    </PersonRow>
  );
}
