import type { ComponentChildren } from "preact";
import { TrashedCommunityList, useTrashedCommunities } from "../community/trash";
import type { DeletedCommunity } from "../sdk/types";
import { text } from "../text";
import * as css from "./entry.module.css";

/** Offers to restore or purge the communities of an import that are in the trash. Then it shows its children. */
export function AfterTrash({ deleted, children }: { deleted: DeletedCommunity[]; children: ComponentChildren }) {
  const trash = useTrashedCommunities();
  const rows = trash.rows?.filter((row) => deleted.some(({ id }) => id === row.id));
  if (rows?.length !== 0)
    return (
      <>
        {rows && (
          <p class={css.error} role="alert">
            {text.imports.trashed}
          </p>
        )}
        <TrashedCommunityList list={{ ...trash, rows }} />
      </>
    );
  return (
    <>
      {deleted.map(({ id, name, isTrashed }) => !isTrashed && <p key={id}>{text.imports.anew(name)}</p>)}
      {children}
    </>
  );
}
