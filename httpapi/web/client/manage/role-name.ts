import { manage } from "../text/managing";
import type { Role } from "../wire/types";

/** The name of a role. The default roles, which every community has, are translated. */
export const roleName = ({ name, isDefault }: Pick<Role, "name" | "isDefault">) =>
  (isDefault && manage.defaultRoles[name as keyof typeof manage.defaultRoles]) || name;
