import { LoadError } from "../parts/load-error";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { Role } from "../sdk/types";
import { text } from "../text";
import { command } from "../wire/connection";
import { withFreshLogin } from "./reauthenticate";

type DefaultRole = keyof typeof text.instance.roles;

/** The name and hint of a role. Only the default roles, which every server has, are translated. */
export const serverRoleText = ({ name, kind }: Role) =>
  text.instance.roles[kind as DefaultRole] ?? { name, hint: undefined };

interface Props {
  /** The id of the user. */
  user: string;
  /** If set, only the role of this kind is shown. */
  only?: DefaultRole;
}

/** Switches for a user's roles on the whole server. */
export function UserRoles({ user: userId, only }: Props) {
  const all = useRead("roles", "instanceRole.list", {});
  const assigned = useRead("roles", "role.ofUser", { userId });
  const allRoles = all.value;
  const userRoles = assigned.value;
  if (!allRoles || !userRoles) return <LoadError of={allRoles ? assigned : all} />;
  const shown = only ? allRoles.filter(({ kind }) => kind === only) : allRoles;
  const change = async (roleId: string, on: boolean) => {
    const assignment = { roleId, userId };
    const assign = () => withFreshLogin(() => command("instanceRole.assign", assignment));
    await (on ? assign() : command("instanceRole.unassign", assignment)).catch(toastFailure);
    await assigned.reload();
  };
  return (
    <>
      {shown.map((role) => (
        <SwitchRow
          key={role.id}
          label={serverRoleText(role).name}
          hint={serverRoleText(role).hint}
          checked={userRoles.roles.some(({ id }) => id === role.id)}
          onChange={(on) => change(role.id, on)}
        />
      ))}
    </>
  );
}
