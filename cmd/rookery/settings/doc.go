// Package settings reads the settings of a command. The first of these places that has a value wins:
//
//  1. the flag on the command line, such as --listen
//  2. the environment variable, such as ROOKERY_LISTEN
//  3. for secrets only, a file whose path is in the variable with the suffix _FILE, such as JWT_SECRET_FILE
//  4. the TOML configuration file of --config, with lines like listen = "0.0.0.0:3000"
//  5. what the command supplies with FallBack, such as the settings of a running server
//
// A command defines each setting once, with its flag, variable, default and meaning:
//
//	s := settings.New()
//	s.Text(&cfg.listen, "listen", "ROOKERY_LISTEN", "127.0.0.1:3000", "`host:port` for clients")
//	command := &cli.Command{Name: "serve", Flags: s.Flags(), Action: ...}
//
// By the time the Action runs, cfg.listen has its value. The Action must first call Check, which reports misspelt
// environment variables and keys. A server that ignored them would not run with the settings that its operator intended.
//
// # Concurrency
//
// A Set belongs to one goroutine.
package settings
