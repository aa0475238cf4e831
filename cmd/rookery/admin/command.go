package admin

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// Host is the machine on which a command runs, with the settings of its server.
type Host struct {
	// Start starts a temporary server in this process. That server opens no port for clients. It answers commands on a
	// socket in socketDir, as Serve does, until stop is called.
	Start    func(ctx context.Context, socketDir string) (stop func(), err error)
	Settings Settings
}

// Settings are the settings of a server that commands need. Package main has already validated them.
type Settings struct {
	Data        string // directory
	DatabaseURL string // empty: the server starts its embedded Postgres
	ReplicaURL  string // empty: there are no read replicas
	Postgres    string // subdirectory of Data in which the embedded Postgres keeps its files
	Secrets     string // path of the file with the secrets
	Files       string // directory of --files; empty: uploaded files are in Data or in a bucket
	Ports       []Port
	Blobs       blob.Config // where uploaded files are
	Join        []string    // addresses at which this server contacts other nodes to join their cluster
	HasVoice    bool
	Push        persistence.VAPID // keys for web push; if they are empty, the server generates its own
	PublicURL   string
	Keys        KeySources
	SMTP        email.Config

	Certificates    []Certificate
	ShortSecrets    []string          // flags of the secrets that can be guessed
	RefusedTypes    string            // the value of --refuse-files
	BucketVariables map[string]string // environment variables with the address and the credentials of the bucket
	BackupTo        blob.Address      `json:"-"` // for a stopped server; empty: --backup-to names no destination

	HasEmbeddedPostgres bool
	MissingMediaServer  string // how to get a built-in media server that runs; empty: there is one, or none is wanted
}

// Port is an address at which the server listens.
type Port struct {
	Setting string // such as --listen
	Network string // tcp or udp
	Address string // host:port
}

// Action carries out a command.
type Action func(ctx context.Context, h *Host, command *cli.Command) error

// ErrUsage marks a mistake in the command line. Wrap it at the end of the message, for example "--uses must not be
// negative, see --help".
var ErrUsage = errors.New("see --help")

// Commands returns all commands of this package. It calls configure for each command that has an Action. configure must
// add the flags for the server's settings, such as --data. It must make the command call action, with the values of
// these flags in Host.Settings.
func Commands(configure func(command cli.Command, action Action) *cli.Command) []*cli.Command {
	return []*cli.Command{
		{
			Name: "user", Usage: "list, ban and delete users, and reset their passwords", Commands: userCommands(configure),
			HideHelpCommand: true, Action: NoSubcommand,
		},
		configure(inviteCommand(), invite),
		configure(clusterCommand(), runCluster),
		configure(doctorCommand(), doctor),
	}
}

// NoSubcommand is the action of a command that only groups subcommands. It runs when the command line names no known
// subcommand. It prints the help, or returns an error if the name is unknown.
func NoSubcommand(_ context.Context, command *cli.Command) error {
	name := command.Args().First()
	if name == "" || name == "help" {
		return cli.ShowSubcommandHelp(command)
	}
	text := fmt.Sprintf("unknown command \"%s %s\"", command.Name, name)
	if known := cli.SuggestCommand(command.Commands, name); known != "" {
		text += ", did you mean " + known
	}
	return fmt.Errorf("%s, %w", text, ErrUsage)
}

// connectOrStart connects to the running server as an owner. If no server is running, it starts a temporary one in this
// process. After a success, the caller must call closeServer.
func (h *Host) connectOrStart(ctx context.Context) (c *client, closeServer func(), err error) {
	c, err = connectAsOwner(ctx, h.Settings.Data)
	if !errors.Is(err, errNoServer) { // connected, or failed for another reason than a missing server
		return c, func() {}, err
	}
	if err := h.Settings.CheckUser(); err != nil { // the temporary server writes files, so it must run as the server's user
		return nil, nil, err
	}
	// The socket is not put into the data directory. Other commands would find it there, and would lose their server
	// when this command ends.
	socketDir, err := os.MkdirTemp("", "rookery-")
	if err != nil {
		return nil, nil, fmt.Errorf("create directory for a socket: %w", err)
	}
	stop, err := h.Start(ctx, socketDir)
	if err != nil {
		_ = os.RemoveAll(socketDir)
		return nil, nil, err
	}
	closeServer = func() {
		stop()
		_ = os.RemoveAll(socketDir)
	}
	if c, err = connectAsOwner(ctx, socketDir); err != nil {
		closeServer()
		return nil, nil, err
	}
	return c, closeServer, nil
}
