import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { permissionNameOf } from "../role/permissions";
import type { PermissionChange, PermissionReview, StartImport } from "../sdk/types";
import { text } from "../text";
import { list, number } from "../text/format";
import * as entryCss from "./entry.module.css";
import * as css from "./result.module.css";

export type Consent = Pick<StartImport, "acceptPermissions" | "importWithheld">;

interface Props {
  review: PermissionReview;
  consent: Consent;
  onChange: (consent: Consent) => void;
}

/** Asks whether an import applies the permissions that have changed on Discord. */
export function PermissionQuestion({ review, consent, onChange }: Props) {
  const texts = text.imports.moving.review;
  if (review.isLocked) return <Warning>{texts.locked}</Warning>;
  const answer = (field: keyof Consent) => ({
    checked: !!consent[field],
    onChange: (isOn: boolean) => onChange({ [field]: isOn ? review.code : undefined }),
  });
  return (
    <>
      <Changes title={texts.changed} review={review} />
      <Rows>
        <SwitchRow label={texts.accept} hint={texts.acceptHint} {...answer("acceptPermissions")} />
        {review.withheld.length > 0 && !consent.acceptPermissions && (
          <SwitchRow
            label={texts.importAnyway}
            hint={texts.withheld(list(review.withheld))}
            {...answer("importWithheld")}
          />
        )}
      </Rows>
    </>
  );
}

/** What an import has done about them. */
export function PermissionOutcome({ review }: { review: PermissionReview }) {
  const texts = text.imports.moving.review;
  if (review.isLocked) return <Warning>{texts.locked}</Warning>;
  return (
    <>
      {review.withheld.length > 0 && <Warning>{texts.withheld(list(review.withheld))}</Warning>}
      <Changes title={review.isAccepted ? texts.applied : texts.notApplied} review={review} />
    </>
  );
}

const Warning = ({ children }: { children: string }) => (
  <p class={entryCss.error} role="alert">
    {children}
  </p>
);

const shortList = 10;

const Changes = ({ title, review: { changes, unlisted } }: { title: string; review: PermissionReview }) => (
  <details class={css.result} open={changes.length <= shortList}>
    <summary>
      {title} ({number(changes.length + unlisted)})
    </summary>
    <ul>
      {changes.map((change, i) => (
        <li key={i}>
          <bdi>{[change.place, change.target].filter(Boolean).join(", ")}</bdi>
          {effectsOf(change).map((effect) => (
            <small key={effect}>{effect}</small>
          ))}
        </li>
      ))}
      {unlisted > 0 && <li>…</li>}
    </ul>
  </details>
);

function effectsOf({ kind, ...change }: PermissionChange): string[] {
  const texts = text.imports.moving.review;
  if (kind !== "ROLE" && kind !== "OVERRIDE") return [texts.kinds[kind]];
  const labels = { ...texts.ofOverride, ...(kind === "ROLE" && texts.ofRole) };
  return (["allow", "deny", "inherit"] as const).flatMap((state) => {
    const names = [...new Set(change[state]?.map(actionName))];
    return names.length > 0 ? labels[state](list(names)) : [];
  });
}

const actionName = (action: string) =>
  (text.override.actions as Record<string, string>)[action] ?? permissionNameOf(action) ?? action;
