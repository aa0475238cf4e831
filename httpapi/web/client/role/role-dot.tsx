import * as css from "./role-color.module.css";

/** The color of a role, before its name. */
export const RoleDot = ({ color }: { color: string | null }) => (
  <i class={css.dot} style={color ? { background: color } : undefined} />
);
