import { isLocalLink } from "../parts/local-link";
import type { MediaAddressCheck } from "../sdk/types";

/** Why signaling, the WebSocket over which a call is set up, doesn't connect. */
export type SignalingProblem = "mediaServerDown" | "webSocketBlocked" | "refused" | "unreachable";
/** Why no audio gets through although signaling works. */
export type MediaProblem = "loopbackAddress" | "privateAddress" | "wrongAddress" | "mediaBlocked";
export type Problem = "noWebRTC" | SignalingProblem | MediaProblem;

/** An address at which the media server says that it can be reached. */
export interface Endpoint {
  protocol: string;
  host: string;
  port: number;
}

/** A failed attempt to connect to the media server. */
export class ConnectFailure extends Error {
  readonly problem: Problem;
  /** The media address for a MediaProblem, and otherwise the host for signaling. */
  readonly host: string;

  constructor(problem: Problem, host = "") {
    super(`${problem} ${host}`);
    this.problem = problem;
    this.host = host;
  }
}

/** Reads an ICE candidate (RFC 8839). The empty one that ends a list has no endpoint. */
export function endpointOfCandidate(candidate = ""): Endpoint | undefined {
  const [, , protocol, , host, port] = candidate.split(" ");
  return protocol && host && port ? { protocol: protocol.toLowerCase(), host, port: Number(port) } : undefined;
}

/** Reads the URL of a server for TURN over TLS (RFC 7065). Other URLs have no endpoint. */
export function endpointOfTurnUrl(url: string): Endpoint | undefined {
  const [, ipv6, name, port = 5349] = /^turns:(?:\[(.+)\]|([^:?]+))(?::(\d+))?/i.exec(url) ?? [];
  const host = ipv6 ?? name;
  return host ? { protocol: "tcp", host, port: Number(port) } : undefined;
}

const bracketed = (host: string) => (/^[^[]*:/.test(host) ? `[${host}]` : host);

export const formatEndpoint = ({ host, port }: Endpoint) => `${bracketed(host)}:${port}`;

const isLoopback = (host: string) => isLocalLink(`http://${bracketed(host)}`);

/** Includes link-local addresses and those of carrier-grade NAT, which VPNs use too. */
const isPrivate = (address: string) =>
  /^(10|192\.168|169\.254|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\./.test(address) ||
  /^(f[cd]..|fe80):/i.test(address);

/** Explains why a browser reaches none of the endpoints, although signaling with `signalingHost` works. */
export function diagnoseMedia(endpoints: Endpoint[], signalingHost: string, check?: MediaAddressCheck): ConnectFailure {
  const hosts = endpoints.map(({ host }) => host);
  // In a cluster, the check may be about another node than the call's.
  if (check?.warning && (!check.address || hosts.includes(check.address))) {
    if (check.warning !== "PRIVATE") return new ConnectFailure("wrongAddress", check.host);
    if (bracketed(check.address) !== signalingHost) return new ConnectFailure("privateAddress", check.address);
  }
  const routable = hosts.find((host) =>
    isLoopback(host) ? isLoopback(signalingHost) : !isPrivate(host) || bracketed(host) === signalingHost,
  );
  if (routable || hosts.length === 0) return new ConnectFailure("mediaBlocked", routable);
  const local = hosts.find(isPrivate);
  return local ? new ConnectFailure("privateAddress", local) : new ConnectFailure("loopbackAddress", hosts[0]);
}

/** Browsers hide why a WebSocket has failed, so this repeats its request over plain HTTP. */
export async function diagnoseSignaling(url: string, token: string): Promise<ConnectFailure> {
  const { host } = new URL(url);
  const validateUrl = `${url.replace(/^ws/, "http").replace(/\/$/, "")}/rtc/validate?access_token=${token}`;
  const problem = await fetch(validateUrl, { signal: AbortSignal.timeout(20_000) }).then(
    ({ status }) => problemOfStatus(status),
    // Our server holds the request while it waits for its media server to start, which may take 20 seconds.
    ({ name }: Error) => (name !== "TypeError" && host === location.host ? "mediaServerDown" : "unreachable"),
  );
  return new ConnectFailure(problem as SignalingProblem, host);
}

function problemOfStatus(status: number): SignalingProblem {
  if (status === 200) return "webSocketBlocked";
  if (status === 401 || status === 403) return "refused";
  return status >= 500 ? "mediaServerDown" : "unreachable";
}
