import type { ImportPreview } from "../sdk/types";
import { text } from "../text";
import { list } from "../text/format";
import * as entryCss from "./entry.module.css";
import { isLeftOut, isMisplaced, isRepaired } from "./reason";
import { ExpiryWarning, Reasons } from "./result";
import * as css from "./result.module.css";

/** What the owner must know before starting an import. */
export const Warnings = ({
  preview: { damage, misplaced, misplacedIn, isSampled, expiring },
}: {
  preview: ImportPreview;
}) => (
  <>
    <ExpiryWarning of={expiring} />
    {misplaced > 0 && (
      <p class={entryCss.error} role="alert">
        {isSampled
          ? text.imports.someMisplaced(list(misplacedIn))
          : text.imports.misplaced({ count: misplaced, channels: list(misplacedIn) })}
      </p>
    )}
    {damage && (
      <p class={entryCss.error} role="alert">
        {text.imports.damaged} <span lang="en">({damage})</span>
      </p>
    )}
  </>
);

/** Why an import will leave out, repair or misplace records. */
export const PredictedReasons = ({ preview: { reasons } }: { preview: ImportPreview }) =>
  reasons.length > 0 && (
    <div class={css.result}>
      <Reasons title={text.imports.willBeLeftOut} reasons={reasons.filter(isLeftOut)} />
      <Reasons title={text.imports.willBeRepaired} reasons={reasons.filter(isRepaired)} />
      <Reasons title={text.imports.willBeMisplaced} reasons={reasons.filter(isMisplaced)} />
    </div>
  );
