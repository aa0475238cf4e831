// Package botvoice serves Discord's voice gateway, and publishes the audio of bots in calls.
//
//	bot --WebSocket--> connection: identify or resume, key, heartbeats --> session
//	bot --UDP--------> port --> stream: decrypt, limit --> publisher --> media server
//
// A bot asks to join on the main gateway, and gets a token from Server.Admit. Any node accepts that token, and joins the call
// in the bot's name until the bot closes its WebSocket, or fails to resume after a cut. The voice room moderates this
// participant like any other.
//
// # Concurrency
//
// One goroutine reads the UDP port for all bots, and never waits for one. Each connection has a goroutine that reads
// its WebSocket, and each session one for its publisher.
//
// # Reasons
//
//   - Bots receive no audio, so that none can record. The media server's token never leaves this process.
//   - Bots send Opus, which is forwarded without decoding. Their libraries accept a server without end-to-end encryption.
//   - A session resumes only on its own node, where its packets arrive. After a refusal, libraries ask to join again.
//   - The UDP port opens with the first bot, so a server without such bots doesn't need it.
package botvoice
