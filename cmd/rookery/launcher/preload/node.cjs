// @ts-check
// Loaded before a bot, this leads its TLS connections for Discord's hosts and the server's public one to the launcher's relay.
const { isIP } = require("node:net");
const tls = require("node:tls");

/** @type {{ hosts: string[], public: { host: string, port: string }, relayPort: number }} */
const { hosts, public: server, relayPort } = require(`${__dirname}/redirection.json`);
const connect = tls.connect;

/** @param {any[]} args Optionally a port, a host, options and a callback. */
tls.connect = function (...args) {
  const options = args.find((arg) => typeof arg === "object") ?? {};
  const host = String(options.host ?? args[1]).toLowerCase();
  const isServer = host === server.host && String(options.port ?? args[0]) === server.port;
  if (options.socket || !(isServer || hosts.includes(host))) return Reflect.apply(connect, this, args);
  const onConnect = args.find((arg) => typeof arg === "function");
  /** @type {import("node:tls").ConnectionOptions} TLS allows no IP address as a server's name. */
  const identity = isIP(host) ? { checkServerIdentity: (_, certificate) => tls.checkServerIdentity(host, certificate) } : { servername: host };
  return connect({ ...options, ...identity, host: "127.0.0.1", port: relayPort, localAddress: undefined }, onConnect);
};
require("node:module").syncBuiltinESMExports();
