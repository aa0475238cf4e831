import { Plus } from "lucide";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import type { Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { SelectField } from "../parts/select";
import { useLoad } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import { maxClaimLength, maxRoleMappings } from "../sdk/limits";
import type { RoleMapping } from "../sdk/types";
import { serverRoleText } from "../settings/user-roles";
import { roleName } from "../state/member-role";
import { text } from "../text";
import { read } from "../wire/connection";
import * as css from "./sso.module.css";

/** The attributes of a field whose text must match the provider's exactly. */
export const verbatim = { autocomplete: "off", autocapitalize: "none", spellcheck: false };

/** The roles of a community, or of the server for "", as options. */
async function loadRoles(communityId: string) {
  if (!communityId)
    return (await read("instanceRole.list", {})).map((role) => ({ value: role.id, name: serverRoleText(role).name }));
  const { roles } = await read("role.list", { communityId });
  return roles.filter(({ botId }) => !botId).map((role) => ({ value: role.id, name: roleName(role) }));
}

interface Props {
  mappings: RoleMapping[];
  errors: Values;
  onChange: (mappings: RoleMapping[]) => void;
}

export function RoleMappings({ mappings, errors, onChange }: Props) {
  const communities = usePages("communities", "", async (continuationToken) => {
    const page = await read("community.pages", { continuationToken });
    return { rows: page.communities.map(({ id, name }) => ({ value: id, name })), next: page.continuationToken };
  });
  const places = [...new Set(mappings.map(({ communityId }) => communityId ?? ""))].sort();
  const roles = useLoad(
    "roles",
    JSON.stringify(places),
    async () => new Map(await Promise.all(places.map(async (id) => [id, await loadRoles(id)] as const))),
  );
  const add = () => onChange([...mappings, { claim: "groups", ...mappings.at(-1), value: "", roleId: "" }]);
  return (
    <section class={css.group}>
      <header>
        <h3>{text.sso.mappings}</h3>
        <p>{text.sso.mappingsNote}</p>
      </header>
      <LoadError of={communities.source} />
      <LoadError of={roles} />
      {mappings.map((mapping, index) => {
        const change = (fields: Partial<RoleMapping>) =>
          onChange(mappings.map((other) => (other === mapping ? { ...mapping, ...fields } : other)));
        return (
          <fieldset key={index} class={css.mapping} aria-label={text.sso.mapping(index + 1)}>
            <div class={css.pair}>
              {(["claim", "value"] as const).map((field) => (
                <TextField
                  {...verbatim}
                  key={field}
                  name={field + index}
                  label={text.sso[field]}
                  error={errors[field + index]}
                  value={mapping[field]}
                  onInput={({ currentTarget }) => change({ [field]: currentTarget.value })}
                  required
                  maxLength={maxClaimLength}
                />
              ))}
              <SelectField
                label={text.sso.place}
                options={[{ value: "", name: text.sso.server }, ...(communities.rows ?? [])]}
                value={mapping.communityId ?? ""}
                onChange={(id) => change({ communityId: id || undefined, roleId: "" })}
              />
              <SelectField
                label={text.sso.role}
                hint={mapping.roleId ? undefined : text.form.required}
                options={[
                  { value: "", name: text.sso.chooseRole },
                  ...(roles.value?.get(mapping.communityId ?? "") ?? []),
                ]}
                value={mapping.roleId ?? ""}
                onChange={(roleId) => change({ roleId })}
              />
            </div>
            <p>
              <Button size="small" onClick={() => onChange(mappings.filter((other) => other !== mapping))}>
                {text.sso.removeMapping}
              </Button>
            </p>
          </fieldset>
        );
      })}
      <p class={css.buttons}>
        <Button icon={Plus} disabled={mappings.length >= maxRoleMappings} onClick={add}>
          {text.sso.addMapping}
        </Button>
        {communities.more && mappings.length > 0 && (
          <Button kind="quiet" onClick={communities.more}>
            {text.sso.moreCommunities}
          </Button>
        )}
      </p>
    </section>
  );
}
