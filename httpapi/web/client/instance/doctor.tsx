import { CircleAlert, CircleCheck, Info } from "lucide";
import { Button } from "../parts/button";
import { HelpLink } from "../parts/help-link";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useLoad } from "../parts/use-load";
import type { DoctorReport, Finding } from "../sdk/types";
import { Heading } from "../settings/heading";
import { text } from "../text";
import { moment } from "../text/format";
import { rich } from "../text/rich";
import { rest } from "../wire/rest";
import * as css from "./doctor.module.css";

/** Shows server owners the findings of `rookery doctor`, and the address that the server sees. */
export function Doctor() {
  // Only a request over HTTP has the headers of proxies.
  const report = useLoad("checks", "", () => rest<DoctorReport>("GET", "/api/instance/doctor"));
  const findings = report.value?.findings ?? [];
  const passed = findings.filter(({ state }) => state === "ok");
  const problems = findings.filter(({ state }) => state === "problem").length + (report.value?.proxyWarning ? 1 : 0);
  const isChecking = !report.isCurrent && !report.failure;
  return (
    <section class={css.doctor}>
      <Heading>{text.doctor.title}</Heading>
      <LoadError of={report} />
      {!report.failure && (
        <Rows>
          <Row
            title={<span role="status">{isChecking ? text.doctor.checking : text.doctor.problems(problems)}</span>}
            hint={report.value && moment(report.value.checkedAt)}
          >
            <Button size="small" onClick={() => isChecking || report.retry()}>
              {text.doctor.checkAgain}
            </Button>
          </Row>
          {report.value?.proxyWarning && <Address {...report.value} />}
          {findings.filter(({ state }) => state !== "ok").map(findingRow)}
          {report.value && !report.value.proxyWarning && <Address {...report.value} />}
        </Rows>
      )}
      {passed.length > 0 && (
        <details>
          <summary>{text.doctor.passed(passed.length)}</summary>
          <Rows>{passed.map(findingRow)}</Rows>
        </details>
      )}
    </section>
  );
}

const states = {
  ok: { icon: CircleCheck, style: css.ok },
  note: { icon: Info, style: css.note },
  problem: { icon: CircleAlert, style: css.problem },
};

const Title = ({ name, state }: { name: string; state: Finding["state"] }) => (
  <span class={css.title}>
    {name}
    <span class={states[state].style}>
      <Icon of={states[state].icon} />
      {text.doctor.states[state]}
    </span>
  </span>
);

function findingRow({ state, subject, text: found, remedy }: Finding) {
  const names: Record<string, string> = text.doctor.subjects;
  return (
    <Row
      key={subject + found}
      title={<Title name={names[subject] ?? subject} state={state} />}
      hint={
        <>
          <span lang="en">{found}</span>
          {remedy && (
            <span class={css.remedy}>{rich((slot) => text.doctor.remedy(slot(<span lang="en">{remedy}</span>)))}</span>
          )}
        </>
      }
    />
  );
}

function Address({ clientAddress, proxyWarning }: DoctorReport) {
  const name = text.doctor.address(clientAddress);
  const help = <HelpLink to="proxy#client-addresses" />;
  if (!proxyWarning)
    return (
      <Row
        title={name}
        hint={
          <>
            {text.doctor.addressHint} {help}
          </>
        }
      />
    );
  const { cause, reportedAddress } = proxyWarning;
  return (
    <Row
      title={<Title name={name} state="problem" />}
      hint={
        <>
          {text.doctor.sharedAddress} {reportedAddress && text.doctor.reportedAddress(reportedAddress)}
          <span class={css.remedy}>
            {text.doctor.proxyRemedies[cause]} {help}
          </span>
        </>
      }
    />
  );
}
