import { Choice } from "../parts/choice";
import { LoadError } from "../parts/load-error";
import * as page from "../parts/page.module.css";
import { PersonPicker } from "../settings/person";
import { me } from "../state/me";
import { roleName, roleSummaries, rolesOf } from "../state/member-role";
import { nameIn } from "../state/nickname";
import { isServerOwner } from "../state/permission";
import { isMemberRole } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";
import * as css from "./audience.module.css";
import { limitedTo, withoutAudience, withViewer } from "./audience-draft";
import type { Override } from "./override-draft";
import { emptyOverride, isDenied, stateOf, targetOf, withoutEmpty } from "./override-draft";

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
  overrides: readonly Override[];
  onChange: (overrides: readonly Override[]) => void;
}

/** Says who sees a channel: everyone, or some roles and members. */
export function Audience({ communityId, overrides, onChange }: Props) {
  const all = roleSummaries(communityId).value;
  if (!all) return <LoadError of={roleSummaries(communityId)} />;
  const roles = all.filter((role) => !isMemberRole(role));
  const isLimited = isDenied(
    overrides,
    "READ_CHANNEL",
    "nobody",
    all.filter(isMemberRole).map(({ id }) => id),
  );
  const viewers = overrides.filter((one) => stateOf(one, "READ_CHANNEL") === "allow");
  const viewerIds = new Set(viewers.map(targetOf));
  const set = (type: Override["targetType"], id: string, sees: boolean) =>
    onChange(withoutEmpty(withViewer(overrides, emptyOverride(type, id), sees ? "allow" : "inherit")));
  // The server wouldn't let the user hide a channel from higher roles.
  const ownId = me.value?.id ?? "";
  const own = rolesOf(communityId, ownId).find((role) => !role.selfAssignable && !isMemberRole(role));
  const first = roles
    .filter((role) => !role.selfAssignable && !role.botId && role.rank >= ((own ?? roles[0])?.rank ?? 0))
    .map(({ id }) => emptyOverride("ROLE", id));
  const missing = isServerOwner(me.value)
    ? []
    : roles.filter(({ id, rank, botId }) => own && rank > own.rank && !botId && !viewerIds.has(id));
  if (!own) first.push(emptyOverride("MEMBER", ownId));
  return (
    <>
      <AudienceChoice
        isLimited={isLimited}
        onChange={(limits) => onChange(limits ? limitedTo(overrides, first) : withoutAudience(overrides))}
      />
      {!isLimited && overrides.some(({ deny }) => deny.includes("READ_CHANNEL")) && (
        <p class={page.note}>{text.override.exceptDenied}</p>
      )}
      {isLimited && (
        <>
          <fieldset class={css.viewers} aria-label={text.override.onlyThese}>
            {roles.map((role) => (
              <label key={role.id}>
                <input
                  type="checkbox"
                  checked={viewerIds.has(role.id)}
                  onChange={(event) => set("ROLE", role.id, event.currentTarget.checked)}
                />
                <span>{roleName(role)}</span>
              </label>
            ))}
            {viewers.map(
              ({ userId }) =>
                userId && (
                  <label key={userId}>
                    <input type="checkbox" checked onChange={() => set("MEMBER", userId, false)} />
                    <span dir="auto">@{nameIn(communityId, userOf(userId))}</span>
                  </label>
                ),
            )}
          </fieldset>
          {missing.length > 0 && <p role="status">{text.override.needsHigher(list(missing.map(roleName)))}</p>}
          <p class={page.note}>{text.override.ownersSee}</p>
          <PersonPicker
            label={text.channel.letIn}
            communityId={communityId}
            without={viewerIds}
            onPick={(id) => set("MEMBER", id, true)}
          />
        </>
      )}
    </>
  );
}
