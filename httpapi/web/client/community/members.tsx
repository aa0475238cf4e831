import { Ellipsis } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { ModerationItems } from "../moderation/moderate";
import { Button, IconButton } from "../parts/button";
import { TextField } from "../parts/field";
import { LoadError } from "../parts/load-error";
import { Menu } from "../parts/menu";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { useDebounced } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { roleName } from "../role/role-name";
import { PersonRow } from "../settings/person";
import { rolesOf } from "../state/member-role";
import { memberPages } from "../state/member-search";
import { nameIn } from "../state/nickname";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { on } from "../wire/connection";
import type { Membership } from "../wire/types";
import { PendingMember } from "./pending";

const pageSize = 50;

/** The page on which moderators find members and see their roles. */
export function Members({ communityId }: { communityId: string }) {
  const [query, setQuery] = useState("");
  const search = useDebounced(query.trim(), 150);
  const {
    rows: members,
    source,
    more,
  } = usePages("members", `${communityId} ${search}`, memberPages(communityId, search, pageSize));
  const departedIds = useDeparted(communityId);
  const shown = members?.filter(({ userId }) => !departedIds.has(userId));
  return (
    <>
      <div class={css.toolbar}>
        <TextField
          name="query"
          type="search"
          label={text.member.findMember}
          value={query}
          autocomplete="off"
          onInput={(event) => setQuery(event.currentTarget.value)}
        />
      </div>
      <LoadError of={source} />
      {shown?.length === 0 && <p class={css.none}>{text.member.nobodyFound}</p>}
      <Rows>
        {shown?.map((member) => (
          <MemberRow key={member.userId} communityId={communityId} member={member} />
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
function MemberRow({ communityId, member }: { communityId: string; member: Membership }) {
  const [anchor, setAnchor] = useState<Element>();
  const id = member.userId;
  const name = nameIn(communityId, userOf(id));
  const roles = rolesOf(communityId, id).filter((role) => !isMemberRole(role));
  return (
    <PersonRow userId={id} linkIn={communityId} about={text.member.since(moment(member.joinedAt))}>
      {member.pending && <PendingMember communityId={communityId} userId={id} name={name} />}
      <span class={css.tags}>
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
          <ModerationItems communityId={communityId} userId={id} />
        </Menu>
      )}
    </PersonRow>
  );
}
