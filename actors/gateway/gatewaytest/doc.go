// Package gatewaytest is a plain client of the gateway for tests. It decompresses with real decompressors, and fails the
// test if the sequence numbers have a gap.
//
//	bot := gatewaytest.Connect(t, "http://"+addr, token, discord.IntentGuilds|discord.IntentGuildMessages)
//	var message struct{ Content string }
//	bot.Await("MESSAGE_CREATE").Into(&message)
//
// # Concurrency
//
// One goroutine at a time may use a Client. It reads only when it is asked to, so a test can play a slow bot. After
// Identify or Resume, a goroutine of its own sends the heartbeats.
package gatewaytest
