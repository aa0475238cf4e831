// Prints what a discord.js bot hears, for TestDiscordBotAcrossDrain.
const { Client } = require("discord.js");

const client = new Client({ intents: ["Guilds", "GuildMessages", "MessageContent"] });
client.on("raw", ({ t }) => t === "READY" && console.log("identified"));
client.on("clientReady", () => console.log("ready"));
client.on("shardResume", () => console.log("resumed"));
client.on("messageCreate", (message) => console.log(message.content));
client.login(process.env.BOT_TOKEN);
