// Package botvoice serves Discord's voice gateway, and publishes the audio of bots in calls.
//
//	bot --WebSocket--> session: identify, key, heartbeats
//	bot --UDP--------> port --> stream: decrypt, limit --> publisher --> media server
//
// A bot asks to join on the main gateway, and gets a token from Server.Admit. Any node accepts that token, and joins the call
// in the bot's name for as long as the WebSocket is open. The voice room moderates this participant like any other.
//
// # Concurrency
//
// One goroutine reads the UDP port for all bots, and never waits for one. Each session has a goroutine that reads
// its WebSocket, and one for its publisher.
//
// # Reasons
//
//   - Bots receive no audio, so that none can record. The media server's token never leaves this process.
//   - Bots send Opus, which is forwarded without decoding. Their libraries accept a server without end-to-end encryption.
//   - Sessions don't resume. Libraries then ask to join again, which also works on another node.
//   - The UDP port opens with the first bot, so a server without such bots doesn't need it.
package botvoice
