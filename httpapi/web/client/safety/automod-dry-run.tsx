import { FlaskConical } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import type { AutoModRule, DryRun, DryRunHit } from "../sdk/types";
import { channelOf } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { text } from "../text";
import { explain } from "../text/failure";
import { moment } from "../text/format";

interface Progress {
  busy?: boolean;
  error?: string;
  result?: DryRun;
  /** The rule as it was at the start. */
  tried?: AutoModRule;
}

/** Shows what a rule would have caught. */
export function DryRunSection({ rule, run }: { rule: AutoModRule; run: () => Promise<DryRun> }) {
  const [{ busy, error, result, tried }, setProgress] = useState<Progress>({});
  const start = () => {
    if (busy) return; // a disabled button would lose the focus
    setProgress({ busy: true });
    run().then(
      (result) => setProgress({ result, tried: rule }),
      // A mistake in the rule is explained at its field.
      (failure) => setProgress(failure.details?.brokenRules ? {} : { error: explain(failure) }),
    );
  };
  return (
    <section class={css.section}>
      <h2>{text.autoMod.dryRun}</h2>
      <p class={css.lead}>{text.autoMod.dryRunLead}</p>
      <p>
        <Button icon={FlaskConical} onClick={start}>
          {busy ? text.autoMod.running : text.autoMod.startDryRun}
        </Button>
      </p>
      <p role="status" class={error ? css.error : undefined}>
        {result ? summarize(result, tried !== rule) : error}
      </p>
      <Rows>
        {result?.hits.map((hit) => (
          <Row key={hit.message?.id ?? hit.text} title={<bdi>{hit.text}</bdi>} hint={describe(hit)} />
        ))}
      </Rows>
    </section>
  );
}

const summarize = ({ caught, checked, exempt, hits }: DryRun, isOutdated: boolean) =>
  [
    text.autoMod.caught({ caught, count: checked }),
    hits.filter(({ message }) => message).length < caught && text.autoMod.newestOnly,
    exempt > 0 && text.autoMod.exempt(exempt),
    isOutdated && text.autoMod.outdated,
  ]
    .filter(Boolean)
    .join(" ");

function describe({ message, authorName, matched }: DryRunHit) {
  const channel = channelOf(message?.channelId ?? "");
  const source = message
    ? [authorName || text.chat.deletedUser, channel && `#${distinctName(channel)}`, moment(message.sentAt)]
    : [text.autoMod.memberName];
  return [...source, matched && text.autoMod.matched(matched)].filter(Boolean).join(" · ");
}
