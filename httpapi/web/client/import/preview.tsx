import { number } from "../text/format";
import { texts } from "../text/settings";
import type { ImportPreview } from "../wire/types";
import * as entryCss from "./entry.module.css";
import { Reasons } from "./result";
import * as css from "./result.module.css";

/** What the owner must know before starting an import. */
export const Warnings = ({ preview: { damage, misplaced, misplacedIn } }: { preview: ImportPreview }) => (
  <>
    {misplaced > 0 && (
      <p class={entryCss.error} role="alert">
        {texts.imports.misplaced(number(misplaced))} <bdi>{misplacedIn.join(", ")}</bdi>
      </p>
    )}
    {damage && (
      <p class={entryCss.error} role="alert">
        {texts.imports.damaged} <span lang="en">({damage})</span>
      </p>
    )}
  </>
);

/** Why an import will leave out or repair records. */
export const PredictedReasons = ({ preview: { reasons } }: { preview: ImportPreview }) =>
  reasons.length > 0 && (
    <div class={css.result}>
      <Reasons title={texts.imports.willBeLeftOut} reasons={reasons.filter(({ leftOut }) => leftOut)} />
      <Reasons title={texts.imports.willBeRepaired} reasons={reasons.filter(({ leftOut }) => !leftOut)} />
    </div>
  );
