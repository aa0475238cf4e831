package cluster

import (
	"context"
	"log/slog"
	"net"
	"strings"
)

// protoactorLog is a log handler for protoactor-go. It passes on only warnings and errors. It removes their attribute
// "message", which holds what an actor has received and is therefore private.
type protoactorLog struct{ slog.Handler }

func (h protoactorLog) Enabled(ctx context.Context, l slog.Level) bool {
	return l >= slog.LevelWarn && h.Handler.Enabled(ctx, l)
}

// Handle logs errors as warnings: most are lost connections, after which this package tries again.
func (h protoactorLog) Handle(ctx context.Context, r slog.Record) error {
	if r.Message == "EndpointWriter lost connection" { // every two seconds during a fault, which this package reports
		if r.Level = slog.LevelDebug; !h.Handler.Enabled(ctx, r.Level) {
			return nil
		}
	}
	out := slog.NewRecord(r.Time, min(r.Level, slog.LevelWarn), r.Message, r.PC)
	r.Attrs(func(a slog.Attr) bool {
		if a.Key != "message" {
			out.AddAttrs(a)
		}
		return true
	})
	return h.Handler.Handle(ctx, out)
}

func (h protoactorLog) WithAttrs(a []slog.Attr) slog.Handler {
	return protoactorLog{h.Handler.WithAttrs(a)}
}
func (h protoactorLog) WithGroup(name string) slog.Handler {
	return protoactorLog{h.Handler.WithGroup(name)}
}

// gossipLog receives the log of memberlist and passes it on: warnings and errors as warnings, the rest for debugging.
type gossipLog struct{ log *slog.Logger }

// Write receives one line, such as "[WARN] memberlist: ...".
func (g gossipLog) Write(line []byte) (int, error) {
	label, text, _ := strings.Cut(strings.TrimSpace(string(line)), " ")
	level := slog.LevelDebug
	isShutdown := strings.HasSuffix(text, net.ErrClosed.Error()) // memberlist still sends while this node closes its sockets
	if !isShutdown && (label == "[ERR]" || label == "[WARN]") {
		level = slog.LevelWarn
	}
	g.log.Log(context.Background(), level, "gossip", "text", text)
	return len(line), nil
}
