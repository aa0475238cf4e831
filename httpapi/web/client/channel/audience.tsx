import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { useKeptFocus } from "../parts/kept-focus";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { paged } from "../parts/use-pages";
import type { Channel } from "../sdk/types";
import { PersonPicker } from "../settings/person";
import { channelMemberPages, channelMembers } from "../state/channel-member";
import { me } from "../state/me";
import { roleName, roleSummaries, rolesOf } from "../state/member-role";
import { nameIn } from "../state/nickname";
import { isServerOwner, may } from "../state/permission";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./audience.module.css";
import { type AccessDraft, asPrivate, isLimited, switched, withViewer } from "./audience-draft";
import type { Override, OverrideState } from "./override-draft";
import { emptyOverride, stateOf, targetOf, withoutEmpty } from "./override-draft";

export const AudienceChoice = ({
  isLimited,
  onChange,
}: {
  isLimited: boolean;
  onChange: (isLimited: boolean) => void;
}) => (
  <div class={page.amount}>
    <b>{text.override.whoSees}</b>
    <Choice
      label={text.override.whoSees}
      value={isLimited ? "some" : "all"}
      options={[
        { value: "all", name: text.override.everyone },
        { value: "some", name: text.override.onlyThese },
      ]}
      onChange={(value) => onChange(value === "some")}
    />
  </div>
);

interface Props {
  communityId: string;
  /** Undefined for a category, and for a new channel. */
  channel?: Channel;
  /** Undefined for a new channel. */
  saved?: AccessDraft;
  draft: AccessDraft;
  onChange: (draft: AccessDraft) => void;
}

const targetsWith = (state: OverrideState, { overrides }: AccessDraft) =>
  overrides.filter((one) => stateOf(one, "READ_CHANNEL") === state);

/** Says who sees a channel: everyone, or some roles and members. */
export function Audience({ communityId, channel, saved, draft, onChange }: Props) {
  const keptFocus = useKeptFocus<HTMLFieldSetElement>();
  const all = roleSummaries(communityId).value;
  if (!all) return <LoadError of={roleSummaries(communityId)} />;
  const memberRoleId = all.find(isMemberRole)?.id ?? "";
  const limited = isLimited(draft, saved, memberRoleId);
  const allowed = new Set(targetsWith("allow", draft).map(targetOf));
  const denied = new Set(targetsWith("deny", draft).map(targetOf));
  const savedViewers = saved ? targetsWith("allow", saved) : [];
  const roles = all.filter(
    ({ id }) => id !== memberRoleId || allowed.has(id) || savedViewers.some(({ roleId }) => roleId === id),
  );

  const ownId = me.value?.id ?? "";
  const members =
    channel && saved?.isPrivate && may("READ_MEMBER", channel)
      ? paged(channelMembers(channel.id), channelMemberPages(channel.id))
      : undefined;
  // The server puts the user on a new list, unless one of their roles sees the channel.
  const addsUser =
    draft.isPrivate && !saved?.isPrivate && !rolesOf(communityId, ownId).some(({ id }) => allowed.has(id));
  const listed = new Set(addsUser ? [ownId] : members?.rows?.map(({ userId }) => userId));
  const withOverride = [...savedViewers, ...targetsWith("allow", draft)].flatMap(({ userId }) => userId ?? []);
  const memberIds = [...new Set([...listed, ...withOverride])];
  const sees = (id: string) => allowed.has(id) || (listed.has(id) && !denied.has(id) && !draft.unlisted.includes(id));

  const set = (target: Override, state: OverrideState, unlisted = draft.unlisted) => {
    const next = { ...draft, overrides: withoutEmpty(withViewer(draft.overrides, target, state)), unlisted };
    onChange(saved ? next : asPrivate(next));
  };
  const setMember = (id: string, on: boolean) => {
    const target = emptyOverride("MEMBER", id);
    const others = draft.unlisted.filter((other) => other !== id);
    if (!listed.has(id)) set(target, on ? "allow" : "inherit");
    else set(target, "inherit", on ? others : [...others, id]);
  };

  const own = rolesOf(communityId, ownId).find((role) => !role.selfAssignable && !isMemberRole(role));
  const mayBePrivate = channel ? may("UPDATE_CHANNEL", channel) : !saved;
  const viewers = all
    .filter((role) => role.id !== memberRoleId && !role.selfAssignable && !role.botId)
    .filter(({ rank }, _, [top]) => rank >= ((own ?? top)?.rank ?? 0))
    .map(({ id }) => emptyOverride("ROLE", id));
  if (!own && !mayBePrivate) viewers.push(emptyOverride("MEMBER", ownId));
  // The server wouldn't let overrides hide a channel from higher roles.
  const missing =
    draft.isPrivate || isServerOwner(me.value)
      ? []
      : roles.filter(({ id, rank, botId }) => own && rank > own.rank && !botId && !allowed.has(id));
  return (
    <>
      <AudienceChoice
        isLimited={limited}
        onChange={(limits) => onChange(switched(draft, { limits, saved, memberRoleId, viewers, mayBePrivate }))}
      />
      {!limited && denied.size > 0 && <p class={page.note}>{text.override.exceptDenied}</p>}
      {limited && (
        <>
          <fieldset class={css.viewers} aria-label={text.override.onlyThese} {...keptFocus}>
            {roles.map((role) => (
              <label key={role.id}>
                <input
                  type="checkbox"
                  checked={allowed.has(role.id)}
                  onChange={(event) =>
                    set(emptyOverride("ROLE", role.id), event.currentTarget.checked ? "allow" : "inherit")
                  }
                />
                <span>{roleName(role)}</span>
              </label>
            ))}
            {memberIds.map((id) => (
              <label key={id}>
                <input
                  type="checkbox"
                  checked={sees(id)}
                  disabled={addsUser && id === ownId}
                  onChange={(event) => setMember(id, event.currentTarget.checked)}
                />
                <span dir="auto">@{nameIn(communityId, userOf(id))}</span>
              </label>
            ))}
            {members?.more && <Button onClick={members.more}>{text.member.showMore}</Button>}
          </fieldset>
          {members && <LoadError of={members.source} />}
          {missing.length > 0 && <p role="status">{text.override.needsHigher(list(missing.map(roleName)))}</p>}
          <p class={page.note}>{text.override.ownersSee}</p>
          <PersonPicker
            label={text.channel.letIn}
            communityId={communityId}
            without={new Set(memberIds.filter(sees))}
            onPick={(id) => setMember(id, true)}
          />
        </>
      )}
    </>
  );
}
