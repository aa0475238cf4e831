import { CircleCheck, CircleDashed, CircleMinus, CircleX, Copy } from "lucide";
import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { copyAndConfirm } from "../parts/clipboard";
import { loadCode } from "../parts/code";
import { Icon } from "../parts/icon";
import { Row, Rows } from "../parts/rows";
import { Select } from "../parts/select";
import { type Failure, offline } from "../sdk/failure";
import type { ConsoleNode } from "../sdk/types";
import { Heading } from "../settings/heading";
import { text } from "../text";
import { explain } from "../text/failure";
import { plain } from "../text/rich";
import { connectionState } from "../wire/connection";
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
    <Heading note={text.connectionTest.testNote}>{text.connectionTest.test}</Heading>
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
      setState({ error: isOff && forOperator ? text.connectionTest.remedies.voiceOff : explain(reason) });
    }
  };
  useEffect(() => {
    if (autostart) void run();
  }, []);

  const report = result && reportOf(result, { isSecure: isSecureContext, forOperator });
  const tested = result && testedServer(result, nodes);
  const options = Array.from({ length: nodeCount }, (_, i) => ({
    value: `${i + 1}`,
    name: text.connectionTest.nodeOf({ position: i + 1, total: nodeCount }),
  }));
  return (
    <div class={css.panel}>
      <div class={css.actions}>
        {nodeCount > 1 && (
          <Select
            label={text.connectionTest.node}
            options={options}
            value={`${node}`}
            onChange={(value) => setNode(Number(value))}
          />
        )}
        {/* A disabled button would lose the focus. */}
        <Button aria-disabled={isRunning} onClick={run}>
          {text.connectionTest.runTest}
        </Button>
        {report && (
          <Button
            icon={Copy}
            onClick={() =>
              copyAndConfirm(
                plain(
                  [text.connectionTest.reportTitle(tested ?? ""), formatReport(report), navigator.userAgent].join("\n"),
                ),
              )
            }
          >
            {text.connectionTest.copy}
          </Button>
        )}
      </div>
      <div role="status">
        <Rows>
          {isRunning && <Row title={text.connectionTest.testing} hint={text.connectionTest.testingNote} />}
          {error && <Row title={text.connectionTest.notStarted} hint={error} />}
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
  if (isExternal) return text.connectionTest.external.name;
  const name = nodes.find(({ id }) => id === nodeId)?.name;
  return (
    (nodeCount > 1
      ? text.connectionTest.nodeOf({ position: node, total: nodeCount })
      : text.connectionTest.builtIn.name) + (name ? ` (${name})` : "")
  );
}

const icons = { works: CircleCheck, failed: CircleX, off: CircleMinus, untested: CircleDashed };

const FindingRow = ({ name, status, address, remedy }: Finding) => (
  <Row
    start={
      <span class={css.status} data-status={status}>
        <Icon of={icons[status]} />
      </span>
    }
    title={text.connectionTest.statuses[status](name)}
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
