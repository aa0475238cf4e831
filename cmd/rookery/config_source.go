package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/actors/service/email"
	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence/embedded"
)

// installation is where a server has its configuration file and its data directory.
type installation struct{ configFile, data string }

// packaged is the installation that the Debian package makes. Only its systemd unit knows these paths.
var packaged = installation{configFile: "/etc/rookery/rookery.toml", data: "/var/lib/rookery"}

// useServerSettings completes the settings of a command that works on a server's data. Without this step, such a command
// would use the default database and files, which the server may have abandoned long ago. A flag, a variable or --config
// still wins.
func (c *config) useServerSettings(ctx context.Context) error {
	if err := c.findDataDir(ctx); err != nil {
		return err
	}
	if server := c.findServer(ctx); server != nil {
		return c.useRunningServer(server.Settings())
	}
	if err := c.usePackagedFile(); err != nil {
		return err
	}
	return c.useLastStart(ctx)
}

// useNextSettings completes the settings of a command that describes the server's next start.
func (c *config) useNextSettings(ctx context.Context) error {
	if err := c.findDataDir(ctx); err != nil {
		return err
	}
	if err := c.usePackagedFile(); err != nil || c.findServer(ctx) != nil {
		return err
	}
	if _, isWaiting := errors.AsType[*admin.Waiting](c.serverProblem); isWaiting { // doctor says so
		return nil
	}
	return c.requireLastDatabase(ctx)
}

// findServer returns the server that is running with the data directory, or nil. A server that does not answer counts as
// stopped: a command that needs its answer reports that later.
func (c *config) findServer(ctx context.Context) *admin.Server {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	server, err := admin.FindServer(ctx, c.data)
	c.serverProblem = err
	if c.isServerRunning = err == nil && server != nil; !c.isServerRunning {
		return nil
	}
	return server
}

// findDataDir makes the package's data directory the default, unless a server has run in the working directory.
func (c *config) findDataDir(context.Context) error {
	const read = 4 // the permission bit r--
	_, err := os.Stat(packaged.data)
	hasPackage := err == nil && syscall.Access(packaged.configFile, read) == nil
	if !hasPackage || c.hasServerRun() {
		return nil
	}
	return c.settings.FallBack("data", packaged.data, "the Debian package")
}

func (c *config) hasServerRun() bool {
	_, err := os.Stat(filepath.Join(c.data, secretsFile))
	return err == nil
}

// usePackagedFile reads the package's configuration file, but only for the package's data directory.
func (c *config) usePackagedFile() error {
	_, err := os.Stat(packaged.configFile)
	if c.settings.HasFile() || errors.Is(err, fs.ErrNotExist) || !isSameDir(c.data, packaged.data) {
		return nil
	}
	return c.settings.FallBackToFile(packaged.configFile)
}

func isSameDir(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA != nil || errB != nil {
		return absolutePath(a) == absolutePath(b)
	}
	return os.SameFile(infoA, infoB)
}

func (c *config) useRunningServer(server admin.Settings) error {
	c.smtp = email.Config{} // the server sends the emails, and the command may see only some of their settings
	values := map[string]string{"database-url": server.DatabaseURL, "refuse-files": server.RefusedTypes}
	if url, err := embedded.URL(server.Postgres); err == nil && url == server.DatabaseURL {
		values["database-url"] = ""
	}
	if !c.namesFileStorage() {
		values["files"], values["blob-url"] = server.Files, server.Blobs.URL
		for name, value := range server.BucketVariables {
			if err := os.Setenv(name, value); err != nil { // the libraries for buckets read only the environment
				return fmt.Errorf("set $%s: %w", name, err)
			}
		}
	}
	for name, value := range values {
		if err := c.settings.FallBack(name, value, "the running server"); err != nil {
			return err
		}
	}
	return nil
}

// namesFileStorage reports whether the operator has said where the files are. Half of that must not come from elsewhere.
func (c *config) namesFileStorage() bool {
	return c.settings.IsSet("files") || c.settings.IsSet("blob-url")
}

// bucketVariables returns the environment variables with the address and the credentials of this server's bucket.
func (c *config) bucketVariables() map[string]string {
	variables := map[string]string{}
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		vendor, _, _ := strings.Cut(name, "_")
		if (c.blobURL != "" || c.backupPlan().Destination.IsBucket()) && slices.Contains([]string{"AWS", "AZURE", "GOOGLE"}, vendor) {
			variables[name] = value
		}
	}
	return variables
}

// requireDataDir refuses to create the default data directory, because the operator has more likely forgotten --data.
func (c *config) requireDataDir() error {
	if !c.settings.IsSet("data") && !hasDatabase(&config{data: c.data}) && !c.hasServerRun() {
		return fmt.Errorf("no server has run with the data directory %[1]s: name the right one with --data, or "+
			"start a new one with --data %[1]s", c.data)
	}
	return nil
}

// removeStrayDataDir removes the default data directory if it is empty. Opening the file storage creates it.
func (c *config) removeStrayDataDir() {
	if !c.settings.IsSet("data") && !c.hasServerRun() {
		_ = os.Remove(filepath.Join(c.data, uploadsDir)) // both calls fail if the directory is missing or has content
		_ = os.Remove(c.data)
	}
}

// absolutePath is for paths that pass between a command and the server, whose working directories can differ.
func absolutePath(path string) string {
	if full, err := filepath.Abs(path); err == nil && path != "" {
		return full
	}
	return path
}
