// Loaded before a bot, this ends the process when it tries to reach another host than 127.0.0.1.
const net = require("node:net");

const connect = net.Socket.prototype.connect;
net.Socket.prototype.connect = function (...args) {
  const [first, second] = args.flat();
  const host = typeof first === "object" ? first.host : second;
  if (host !== "127.0.0.1") {
    console.error(`the bot tried to connect to ${host}`);
    process.exit(3);
  }
  return connect.apply(this, args);
};
