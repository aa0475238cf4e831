// @ts-check
// Loaded before a bot, this leads its TLS connections for Discord's hosts to the launcher's relay.
const tls = require("node:tls");

/** @type {{ hosts: string[], relayPort: number }} */
const { hosts, relayPort } = require(`${__dirname}/redirection.json`);
const connect = tls.connect;

/** @param {any[]} args Optionally a port, a host, options and a callback. */
tls.connect = function (...args) {
  const options = args.find((arg) => typeof arg === "object") ?? {};
  const host = String(options.host ?? args[1]).toLowerCase();
  if (options.socket || !hosts.includes(host)) return Reflect.apply(connect, this, args);
  const onConnect = args.find((arg) => typeof arg === "function");
  return connect({ ...options, host: "127.0.0.1", port: relayPort, servername: host, localAddress: undefined }, onConnect);
};
require("node:module").syncBuiltinESMExports();
