import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import "./browser";
import {
  ConnectFailure,
  diagnoseMedia,
  diagnoseSignaling,
  endpointOfCandidate,
  endpointOfTurnUrl,
  formatEndpoint,
  type Problem,
} from "../call/diagnosis";
import { formatReport, type Probe, paths, reportOf } from "../call/test-report";

test("candidates and TURN URLs name their endpoints", async () => {
  const hosts = fc.oneof(fc.ipV4(), fc.ipV6(), fc.domain());
  const property = fc.property(hosts, fc.integer({ min: 1, max: 65535 }), (host, port) => {
    const endpoint = { protocol: "tcp", host, port };
    assert.deepEqual(endpointOfCandidate(`candidate:1 1 TCP 16 ${host} ${port} typ host tcptype passive`), endpoint);
    assert.deepEqual(endpointOfTurnUrl(`turns:${formatEndpoint(endpoint)}?transport=tcp`), endpoint);
    assert.equal(endpointOfTurnUrl(`stun:${formatEndpoint(endpoint)}`), undefined);
  });
  await fc.assert(property, { seed: 1 });
  assert.equal(endpointOfCandidate(""), undefined);
  assert.equal(endpointOfTurnUrl("turns:chat.example")?.port, 5349);
});

test("a media address is blamed only if the browser may be unable to route to it", () => {
  const cases: [string[], string, Problem][] = [
    [["127.0.0.1"], "chat.example", "loopbackAddress"],
    [["::1"], "chat.example", "loopbackAddress"],
    [["127.0.0.1"], "localhost", "mediaBlocked"],
    [["127.0.0.1"], "[::1]", "mediaBlocked"],
    [["172.17.0.2"], "localhost", "privateAddress"],
    [["127.0.0.1", "100.64.0.1", "fd00::1"], "chat.example", "privateAddress"],
    [["192.168.1.5"], "192.168.1.5", "mediaBlocked"],
    [["fd00::1"], "[fd00::1]", "mediaBlocked"],
    [["10.0.0.2", "203.0.113.7"], "chat.example", "mediaBlocked"],
    [[], "chat.example", "mediaBlocked"],
  ];
  for (const [hosts, signalingHost, want] of cases) {
    const endpoints = hosts.map((host) => ({ protocol: "udp", host, port: 7882 }));
    assert.equal(diagnoseMedia(endpoints, signalingHost).problem, want, `${hosts} from ${signalingHost}`);
  }
});

test("no firewall is blamed if the server doubts the address that the browser has tried", () => {
  const endpoints = ["203.0.113.5", "10.0.0.2"].map((host) => ({ protocol: "udp", host, port: 7882 }));
  for (const [warning, address, want] of [
    [undefined, "203.0.113.5", "mediaBlocked"],
    ["MISMATCH", "203.0.113.5", "wrongAddress"],
    ["MISMATCH", "203.0.113.9", "mediaBlocked"],
    ["UNRESOLVED", "", "wrongAddress"],
    ["PRIVATE", "10.0.0.2", "privateAddress"],
  ] as const) {
    const check = { warning, address, host: "home.example", urlAddress: "" };
    assert.equal(diagnoseMedia(endpoints, "chat.example", check).problem, want, `${warning} ${address}`);
  }
});

test("the answer over HTTP explains a failed WebSocket", async () => {
  const timeout = new DOMException("", "TimeoutError");
  const cases: [number | Error, string, Problem][] = [
    [200, "chat.example", "webSocketBlocked"],
    [401, "chat.example", "refused"],
    [404, "chat.example", "unreachable"],
    [503, "chat.example", "mediaServerDown"],
    [timeout, "chat.example", "mediaServerDown"],
    [timeout, "livekit.example", "unreachable"],
    [new TypeError(), "chat.example", "unreachable"],
  ];
  for (const [status, host, want] of cases) {
    const fetch = () => (typeof status === "number" ? Promise.resolve({ status }) : Promise.reject(status));
    Object.assign(globalThis, { fetch, location: { host: "chat.example" } });
    assert.equal((await diagnoseSignaling(`wss://${host}`, "token")).problem, want, `${status} from ${host}`);
  }
});

test("a report names the port or setting to fix", () => {
  const failed = (problem: Problem) => ({ failure: new ConnectFailure(problem, "10.0.0.2") });
  const local = failed("privateAddress");
  const off = { ...local, endpoints: [] };
  const noSignaling = { ...failed("webSocketBlocked"), hasSignaling: false };
  const cases: [Partial<Probe>[], "external" | "built-in", want: string[], unwanted: string][] = [
    [[{}, {}, {}], "built-in", ["Calls work from this network."], "failed"],
    [[local, {}, off], "built-in", ["may lag", "UDP port 7000", "--domain"], "--media-address"],
    [[local, local, {}], "built-in", ["may lag", "TCP port 7001", "set --media-address"], "7002 in"],
    [[{}, off, local], "built-in", ["--media-tcp-port", "TCP port 7002", "certificate"], "may lag"],
    [[local, off, off], "external", ["local network", "rtc.node_ip", "rtc.tcp_port", "API: failed"], "--media"],
    [[noSignaling, noSignaling, noSignaling], "built-in", ["WebSocket upgrades", "UDP: not tested"], "Allow"],
  ];
  for (const [outcomes, kind, want, unwanted] of cases) {
    const probes = paths.map((path, i) => {
      const endpoints = [{ protocol: path === "udp" ? "udp" : "tcp", host: "10.0.0.2", port: 7000 + i }];
      return { path, endpoints, hasSignaling: true, ...outcomes[i] };
    });
    const server = { url: "wss://chat.example", node: 1, nodeCount: 1, nodeId: "a", isReachable: false };
    const report = formatReport(reportOf({ ...server, isExternal: kind === "external", probes }));
    assert.ok(want.every((part) => report.includes(part)) && !report.includes(unwanted), report);
  }
});
