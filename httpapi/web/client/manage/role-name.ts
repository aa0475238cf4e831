import { manage } from "../text/managing";
import type { Role } from "../wire/types";

/** The name of a role. The default roles, which every community has, are translated. */
export const roleName = ({ name, kind }: Pick<Role, "name" | "kind">) =>
  manage.defaultRoles[kind as keyof typeof manage.defaultRoles] ?? name;
