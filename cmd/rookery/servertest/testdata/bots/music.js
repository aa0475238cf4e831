// Plays 440 Hz on the left and 1,000 Hz on the right, for TestMusicBot. It reads commands, and prints what happens to it.
const { spawn } = require("node:child_process");
const { createInterface } = require("node:readline");
const { Client } = require("discord.js");
const voice = require("../client/node_modules/@discordjs/voice");

const client = new Client({ intents: ["Guilds", "GuildVoiceStates"] });
const player = voice.createAudioPlayer({ behaviors: { maxMissedFrames: 1000 } });
const tones = "aevalsrc=sin(440*2*PI*t)/4|sin(1000*2*PI*t)/4:s=48000";
const encoder = spawn("ffmpeg", `-v error -f lavfi -i ${tones} -c:a libopus -f ogg -`.split(" "));
player.play(voice.createAudioResource(encoder.stdout, { inputType: voice.StreamType.OggOpus }));

let connection;
const onDisconnected = (_, state) => console.log("closed", state.closeCode);
const onDebug = (text) => text.includes('"op":9') && console.log("voice resumed");
const commands = {
  join(name) {
    const { id: channelId, guild } = client.channels.cache.find((channel) => channel.name === name);
    // The library would hang up after a kick or a token reset, which the server must not rely on.
    const adapterCreator = (methods) => guild.voiceAdapterCreator({ ...methods, destroy: () => undefined });
    connection = voice.joinVoiceChannel({ channelId, guildId: guild.id, adapterCreator, selfDeaf: false, debug: true });
    connection.off("debug", onDebug).on("debug", onDebug);
    connection.off("disconnected", onDisconnected).on("disconnected", onDisconnected).subscribe(player);
  },
  leave: () => connection.destroy(),
  pause: () => player.pause(),
  resume: () => player.unpause(),
  hangUp() {
    for (const { state } of voice.getVoiceConnections().values()) state.networking?.destroy(); // without asking to leave
  },
};
createInterface(process.stdin).on("line", (line) => {
  const [name, argument] = line.split(" ");
  commands[name](argument);
});

client.on("clientReady", () => console.log("ready"));
client.on("shardResume", () => console.log("gateway resumed"));
client.on("raw", ({ t, d }) => t === "ROOKERY_ERROR" && console.log(d.message));
client.on("voiceStateUpdate", (before, { id, channel }) => {
  if (id === client.user.id && before.channel !== channel) console.log("in", channel?.name ?? "no call");
});
client.login(process.env.BOT_TOKEN);
