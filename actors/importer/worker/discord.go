package worker

import (
	"context"
	"time"

	"github.com/rookery-chat/rookery/actors/importer"
)

// openDiscord reads everything but the messages from Discord's API.
func (t *task) openDiscord(ctx context.Context, _ string) (job importer.Job, closeSource func(), err error) {
	t.showPhase(phaseChecking)
	token, err := t.Token(t.Target.DB)
	if err != nil {
		return job, nil, t.explain(err)
	}
	reader := t.DiscordReader
	reader.OnWait = func(until time.Time) { t.wait.Extend(until) }
	source, err := reader.Open(ctx, *t.Discord, token)
	if err == nil {
		job, err = importer.NewJob(ctx, source, importer.Options{DB: t.Target.DB})
	}
	return job, func() {}, t.explain(err)
}
