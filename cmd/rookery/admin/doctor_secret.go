package admin

import "context"

func (e *examination) checkSecrets(context.Context) {
	for _, flag := range e.ShortSecrets {
		e.note("secrets", "set it on all nodes to the same output of openssl rand -hex 32",
			"%s has fewer than 32 characters, so it can be guessed", flag)
	}
}
