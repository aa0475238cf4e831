import type { Import, ImportExpiry, ImportReason, ImportResult } from "../sdk/types";
import { text } from "../text";
import { number } from "../text/format";
import { rich } from "../text/rich";
import * as entryCss from "./entry.module.css";
import { kindName } from "./kind";
import { isLeftOut, isMisplaced, isRepaired } from "./reason";
import * as css from "./result.module.css";

const columns = ["imported", "known", "leftOut", "repaired"] as const;

interface Props {
  result: ImportResult;
  source: Import["source"];
  isOpen: boolean;
}

/** Warns if retention will delete a part of an import. */
export function ExpiryWarning({ of }: { of?: ImportExpiry }) {
  const losses = (["messages", "losingFiles"] as const).flatMap((kind) =>
    of?.[kind] ? text.retention.importExpires[kind](of[kind]) : [],
  );
  if (losses.length === 0) return null;
  return (
    <p class={entryCss.error} role="alert">
      {losses.join(" ")} {text.retention.importExpiresNote}
    </p>
  );
}

/** What has happened to the records of an export, and what to do now. */
export function Result({ result: { kinds, reasons, expiring }, source, isOpen }: Props) {
  if (kinds.length === 0) return <p>{text.imports.empty}</p>;
  return (
    <details class={css.result} open={isOpen}>
      <summary>{text.imports.result}</summary>
      <ExpiryWarning of={expiring} />
      <table>
        <thead>
          <tr>
            <th scope="col">{text.imports.kind}</th>
            {columns.map((column) => (
              <th key={column} scope="col">
                {text.imports[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {kinds.map((row) => (
            <tr key={row.kind}>
              <th scope="row">{kindName(row.kind)}</th>
              {columns.map((column) => (
                <td key={column} data-column={text.imports[column]} data-zero={row[column] === 0 || undefined}>
                  {number(row[column])}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <Reasons title={text.imports.whyLeftOut} reasons={reasons.filter(isLeftOut)} />
      <Reasons title={text.imports.whyRepaired} reasons={reasons.filter(isRepaired)} />
      <Reasons title={text.imports.whyMisplaced} reasons={reasons.filter(isMisplaced)} />
      {source === "semaphore" ? (
        <p>{text.imports.oldPasswords}</p>
      ) : source === "discord" ? (
        kinds.some(({ kind }) => kind === "users") && <p>{text.imports.moving.afterImport}</p>
      ) : (
        <p>{rich((slot) => text.imports.claimHint(slot(<a href="/instance/users">{text.instance.users}</a>)))}</p>
      )}
    </details>
  );
}

/** Why records were left out or repaired, with the first places in the export. The server writes the reasons in English. */
export const Reasons = ({ title, reasons }: { title: string; reasons: ImportReason[] }) =>
  reasons.length > 0 && (
    <section>
      <h4>{title}</h4>
      <ul>
        {reasons.map(({ kind, text: reason, count, places }) => (
          <li key={kind + reason}>
            {rich((slot) =>
              text.imports.reason({
                kind: kindName(kind),
                amount: count,
                reason: slot(<span lang="en">{reason}</span>),
              }),
            )}
            {places.length > 0 && (
              <small>
                {places.map((place, i) => (
                  <bdi key={place}>
                    {i > 0 && ", "}
                    {place}
                  </bdi>
                ))}
                {count > places.length && " ..."}
              </small>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
