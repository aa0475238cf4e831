// A Rookery client for the terminal: node chat.js https://chat.example.com
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { createInterface } from "node:readline";
import { Client, Failure, textOf } from "rookery-client";

const url = process.argv[2] ?? "http://127.0.0.1:3000";
const loginFile = `login-${new URL(url).host.replace(":", "-")}.json`;
const client = new Client({ url, name: "Terminal", mode: "focused", saveLogin });

/** @param {import("rookery-client").SavedLogin | undefined} login */
function saveLogin(login) {
  if (!login) return rmSync(loginFile, { force: true });
  writeFileSync(`${loginFile}.new`, JSON.stringify(login), { mode: 0o600 });
  renameSync(`${loginFile}.new`, loginFile);
}

async function logIn() {
  try {
    if (existsSync(loginFile)) return await client.logIn(JSON.parse(readFileSync(loginFile, "utf8")));
  } catch (failure) {
    if (!(failure instanceof Failure) || failure.status !== 401) throw failure;
  }
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return client.logInThroughBrowser(`http://127.0.0.1:${port}/callback`, async (page) => {
    print(`To log in, open ${page}`);
    const [request, response] = await once(server, "request");
    response.setHeader("Connection", "close").end("You can close this page.");
    server.close();
    return request.url;
  });
}

/** Other users' text must not control the terminal. @param {unknown} text */
const print = (text) => console.log(String(text).replace(/[^\P{Cc}\n]/gu, " ").replaceAll("\n", "\n  "));

/** @type {Map<string, string>} */
const names = new Map();

/** @param {import("rookery-client").FeedMessage} message */
async function authorOf({ authorId: id, sender, webhook }) {
  if (webhook || !id) return webhook?.name ?? "Deleted user";
  const user = sender?.user ?? (names.has(id) ? undefined : await client.call("user.get", { id }).catch(() => undefined));
  if (user) names.set(id, user.displayName ?? user.username);
  return names.get(id) ?? "Unknown user";
}

/** @param {string} channelId @param {AbortSignal} signal */
async function show(channelId, signal) {
  for await (const message of client.messages({ channelId }, { last: 20, signal })) {
    const files = message.attachments.map(({ filename }) => ` [${filename}]`).join("");
    print(`<${await authorOf(message)}> ${textOf(message)}${files}`);
  }
}

let channelId = "";
let showing = new AbortController();

/** @param {string} line */
async function run(line) {
  const [command, number] = line.split(" ");
  if (command !== "/list" && command !== "/join") {
    if (!channelId) return print("Choose a channel first: /list, then /join NUMBER.");
    return client.send({ channelId }, line);
  }
  const { communities } = await client.call("start.get");
  const channels = communities.flatMap((community) =>
    (community.channels ?? []).map(({ id, type, name }) => ({ id, type, name: `${community.name} #${name}` })),
  ).filter(({ type }) => type === "TEXT");
  const chosen = channels[Number(number) - 1];
  if (!chosen) return channels.forEach(({ name }, i) => void print(`${i + 1}. ${name}`));
  print(`You are in ${chosen.name}.`);
  channelId = chosen.id;
  showing.abort();
  showing = new AbortController();
  show(channelId, showing.signal).catch(print);
}

const me = await logIn().catch((failure) => {
  print(failure);
  process.exit(1);
});
print(`Hello, ${me.username}. Commands: /list, /join NUMBER, /logout, /quit.`);
client.onState((state) => state !== "connecting" && print(`[${state}]`));
const input = createInterface({ input: process.stdin });
for await (const line of input) {
  if (line === "/logout") await client.logOut().catch(print);
  if (line === "/logout" || line === "/quit") break;
  if (line.trim()) await run(line).catch(print);
}
input.close();
client.close();
