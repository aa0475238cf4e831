import type { ConnectionTest } from "../sdk/types";
import { text } from "../text";
import { type ConnectFailure, type Endpoint, formatEndpoint } from "./diagnosis";

/** The ways for audio and video to reach the media server, the best first. */
export const paths = ["udp", "tcp", "turn"] as const;
export type Path = (typeof paths)[number];

/** The outcome of one attempt to connect. */
export interface Probe {
  path: Path;
  /** Empty if the server doesn't offer this path. */
  endpoints: Endpoint[];
  hasSignaling: boolean;
  failure?: ConnectFailure;
}

export interface TestResult extends Omit<ConnectionTest, "tokens"> {
  url: string;
  probes: Probe[];
}

export interface Finding {
  name: string;
  status: "works" | "failed" | "off" | "untested";
  address?: string;
  /** What the server's operator can do about it. */
  remedy?: string;
}

export interface Report {
  /** What the result means for the user. */
  verdict: string;
  findings: Finding[];
}

export function reportOf(result: TestResult, { isSecure = true, forOperator = false } = {}): Report {
  const findings = [signalingFinding(result), ...result.probes.map((probe) => pathFinding(probe, result))];
  if (result.isExternal && !result.isReachable)
    findings.push({ name: text.connectionTest.api, status: "failed", remedy: text.connectionTest.remedies.api });
  if (!isSecure) findings.unshift({ name: "HTTPS", status: "failed", remedy: text.connectionTest.remedies.https });
  return { verdict: isSecure ? verdictOf(result, forOperator) : text.connectionTest.needsHttps, findings };
}

function verdictOf({ probes }: TestResult, forOperator: boolean) {
  const failure = probes[0]?.failure;
  if (!failure) return text.connectionTest.callsWork;
  if (probes.some((probe) => !probe.failure)) return text.connectionTest.fallbackWorks;
  // Most explanations refer the user to the operator, who sees the remedies instead.
  return forOperator && failure.problem !== "noWebRTC" ? text.connectionTest.callsFail : explainProblem(failure);
}

export function explainProblem({ problem, host }: ConnectFailure): string {
  const explanation = text.connectionTest.problems[problem];
  return typeof explanation === "string" ? explanation : explanation(host);
}

const settingsOf = ({ isExternal }: TestResult) =>
  isExternal ? text.connectionTest.external : text.connectionTest.builtIn;

function signalingFinding(result: TestResult): Finding {
  const finding = { name: text.connectionTest.signaling, address: result.url };
  if (result.probes.some((probe) => probe.hasSignaling)) return { ...finding, status: "works" };
  switch (result.probes[0]?.failure?.problem) {
    case "noWebRTC":
      return { ...finding, status: "untested" };
    case "webSocketBlocked":
      return { ...finding, status: "failed", remedy: text.connectionTest.remedies.webSocket };
    case "mediaServerDown":
      return { ...finding, status: "failed", remedy: settingsOf(result).down };
    default:
      return { ...finding, status: "failed", remedy: settingsOf(result).signaling };
  }
}

function pathFinding({ path, endpoints, hasSignaling, failure }: Probe, result: TestResult): Finding {
  const name = text.connectionTest.paths[path];
  const address = [...new Set(endpoints.map(formatEndpoint))].join(", ");
  const [first] = endpoints;
  if (!failure) return { name, address, status: "works" };
  if (!hasSignaling) return { name, status: "untested" };
  if (!first) return { name, status: "off", remedy: settingsOf(result).enable[path] };
  const remedies = [
    text.connectionTest.remedies.openPort({ protocol: first.protocol.toUpperCase(), port: `${first.port}` }),
  ];
  const isAddressReachable = result.probes.some((probe) => probe.path !== "turn" && !probe.failure);
  if (path === "turn") remedies.push(text.connectionTest.remedies.turn(first.host));
  else if (!isAddressReachable) {
    const check =
      failure.problem === "mediaBlocked" || failure.problem === "wrongAddress"
        ? settingsOf(result).checkAddress
        : settingsOf(result).localAddress;
    remedies.push(check(failure.host));
  }
  return { name, address, status: "failed", remedy: remedies.join(" ") };
}

/** The report as plain text, for a member to send to the operator. */
export const formatReport = ({ verdict, findings }: Report) =>
  [
    verdict,
    ...findings.map(
      ({ name, status, address, remedy }) =>
        `- ${text.connectionTest.statuses[status](address ? `${name} (${address})` : name)}${remedy ? `. ${remedy}` : ""}`,
    ),
  ].join("\n");
