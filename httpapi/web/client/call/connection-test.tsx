import { CircleCheck, CircleDashed, CircleMinus, CircleX, Copy } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { loadCode } from "../parts/code";
import { Icon } from "../parts/icon";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { Heading } from "../settings/heading";
import { connectionText as words } from "../text/connection";
import { explain } from "../text/failure";
import { connectionState } from "../wire/connection";
import { type Failure, offline } from "../wire/failure";
import type { ConsoleNode } from "../wire/types";
import * as css from "./connection-test.module.css";
import { type Finding, formatReport, reportOf, type TestResult } from "./test-report";

interface Props {
  /** Also shows what to change on the server. */
  forOperator?: boolean;
  /** For the names of the nodes, which only operators may know. */
  nodes?: ConsoleNode[];
  autostart?: boolean;
}

/** The test as a section of a settings page. */
export const ConnectionTest = (props: Props) => (
  <>
    <Heading note={words.testNote}>{words.test}</Heading>
    <TestPanel {...props} />
  </>
);

export function TestPanel({ forOperator, nodes, autostart }: Props) {
  const [node, setNode] = useState(1);
  const [nodeCount, setNodeCount] = useState(1);
  const [{ isRunning, result, error }, setState] = useState<{ isRunning?: true; result?: TestResult; error?: string }>(
    {},
  );
  const run = async () => {
    if (isRunning) return;
    setState({ isRunning: true });
    try {
      if (connectionState.value !== "online") throw offline();
      const result = await (await loadCode(() => import("./probe"))).probeNode(node);
      setNodeCount(result.nodeCount);
      setState({ result });
    } catch (reason) {
      const isOff = (reason as Failure).errorCode === "CALLS_NOT_CONFIGURED";
      setState({ error: isOff && forOperator ? words.remedies.voiceOff : explain(reason) });
    }
  };
  useEffect(() => {
    if (autostart) void run();
  }, []);

  const report = result && reportOf(result, { isSecure: isSecureContext, forOperator });
  const tested = result && testedServer(result, nodes);
  const options = Array.from({ length: nodeCount }, (_, i) => ({
    value: `${i + 1}`,
    name: words.nodeOf(i + 1, nodeCount),
  }));
  return (
    <div class={css.panel}>
      <div class={css.actions}>
        {nodeCount > 1 && (
          <Select label={words.node} options={options} value={`${node}`} onChange={(value) => setNode(Number(value))} />
        )}
        {/* A disabled button would lose the focus. */}
        <Button aria-disabled={isRunning} onClick={run}>
          {words.runTest}
        </Button>
        {report && (
          <Button
            icon={Copy}
            onClick={() =>
              copyAndConfirm([`${words.test}: ${tested}`, formatReport(report), navigator.userAgent].join("\n"))
            }
          >
            {words.copy}
          </Button>
        )}
      </div>
      <div role="status">
        <Rows>
          {isRunning && <Row title={words.testing} hint={words.testingNote} />}
          {error && <Row title={words.notStarted} hint={error} />}
          {report && <Row title={report.verdict} hint={tested} />}
          {report?.findings.map((finding) => (
            <FindingRow key={finding.name} {...finding} remedy={forOperator ? finding.remedy : undefined} />
          ))}
        </Rows>
      </div>
    </div>
  );
}

function testedServer({ isExternal, node, nodeCount, nodeId }: TestResult, nodes: ConsoleNode[] = []) {
  if (isExternal) return words.external.name;
  const name = nodes.find(({ id }) => id === nodeId)?.name;
  return (nodeCount > 1 ? words.nodeOf(node, nodeCount) : words.builtIn.name) + (name ? ` (${name})` : "");
}

const icons = { works: CircleCheck, failed: CircleX, off: CircleMinus, untested: CircleDashed };

const FindingRow = ({ name, status, address, remedy }: Finding) => (
  <Row
    start={
      <span class={css.status} data-status={status}>
        <Icon of={icons[status]} />
      </span>
    }
    title={`${name}: ${words.statuses[status]}`}
    hint={
      (address || remedy) && (
        <>
          {address}
          {remedy && <span class={css.remedy}>{remedy}</span>}
        </>
      )
    }
  />
);
