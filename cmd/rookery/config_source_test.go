package main

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/persistence/blob"
)

// commandConfig returns the settings with which a command such as backup runs.
func commandConfig(t *testing.T, args ...string) (*config, error) {
	t.Helper()
	var parsed *config
	command := withConfig(cli.Command{Name: "backup", Writer: io.Discard}, func(_ context.Context, c *config, _ *cli.Command) error {
		parsed = c
		return nil
	})
	err := command.Run(t.Context(), append([]string{"backup"}, args...))
	return parsed, err
}

// installPackage pretends that the package is installed with a configuration file, and moves to an empty directory.
func installPackage(t *testing.T, configuration string) {
	t.Helper()
	t.Chdir(t.TempDir())
	original := packaged
	t.Cleanup(func() { packaged = original })
	packaged = installation{configFile: filepath.Join(t.TempDir(), "rookery.toml"), data: t.TempDir()}
	if err := os.WriteFile(packaged.configFile, []byte(configuration), 0o600); err != nil {
		t.Fatal(err)
	}
}

func expectStorage(t *testing.T, args []string, database, files, bucket string) {
	t.Helper()
	c, err := commandConfig(t, args...)
	if err != nil {
		t.Fatalf("%v: %v", args, err)
	}
	if c.databaseURL != database || c.filesDir != files || c.blobURL != bucket {
		t.Errorf("%v: database %q, files %q, bucket %q; want %q, %q, %q", args, c.databaseURL, c.filesDir, c.blobURL, database, files, bucket)
	}
}

func TestCommandsUseThePackagedFile(t *testing.T) {
	installPackage(t, "database-url = \"postgres://127.0.0.1/packaged\"\nfiles = \"/srv/files\"\n")
	expectStorage(t, nil, "postgres://127.0.0.1/packaged", "/srv/files", "")
	expectStorage(t, []string{"--data", packaged.data + "/"}, "postgres://127.0.0.1/packaged", "/srv/files", "")
	expectStorage(t, []string{"--database-url", ""}, "", "/srv/files", "")
	expectStorage(t, []string{"--data", t.TempDir()}, "", "", "") // another server's directory

	if c, err := parseConfig(nil, io.Discard); err != nil || c.databaseURL != "" || c.data != "./data" {
		t.Errorf("serve uses the package's settings: %+v, %v", c, err)
	}
	if err := cmp.Or(os.Mkdir("data", 0o700), os.WriteFile("data/"+secretsFile, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	expectStorage(t, nil, "", "", "") // a server has run in the working directory
}

func TestCommandsUseTheRunningServer(t *testing.T) {
	installPackage(t, "database-url = \"postgres://127.0.0.1/after-the-restart\"\nmisspelled = 1\n")
	t.Setenv("AWS_ACCESS_KEY_ID", "of the shell")
	stop, err := admin.Serve(t.Context(), packaged.data, admin.Config{
		API: http.NotFoundHandler(),
		State: func(context.Context) (admin.State, error) {
			return admin.State{Settings: admin.Settings{
				DatabaseURL: "postgres://127.0.0.1/running", Files: "/srv/files", Blobs: blob.Config{URL: "s3://running"},
				BucketVariables: map[string]string{"AWS_ACCESS_KEY_ID": "of the server"},
			}}, nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	expectStorage(t, []string{"--database-url", "postgres://127.0.0.1/other", "--files", "/other"}, "postgres://127.0.0.1/other", "/other", "")
	if got := os.Getenv("AWS_ACCESS_KEY_ID"); got != "of the shell" {
		t.Errorf("with other files, the credentials are %s", got)
	}
	expectStorage(t, nil, "postgres://127.0.0.1/running", "/srv/files", "s3://running")
	if got := os.Getenv("AWS_ACCESS_KEY_ID"); got != "of the server" {
		t.Errorf("the credentials are %s", got)
	}
	if err := run(t.Context(), []string{"rookery", "config"}, io.Discard); err == nil || !strings.Contains(err.Error(), "misspelled") {
		t.Errorf("config does not check the packaged file: %v", err)
	}
}

func TestCommandsUseTheLastStart(t *testing.T) {
	t.Parallel()
	data := t.TempDir()
	server := &config{data: data, filesDir: "/srv/files"}
	if err := server.recordStart(); err != nil {
		t.Fatal(err)
	}
	expectStorage(t, []string{"--data", data}, "", "/srv/files", "")

	server.databaseURL = "postgres://rookery:hunter2@127.0.0.1/rookery"
	if err := server.recordStart(); err != nil {
		t.Fatal(err)
	}
	if _, err := commandConfig(t, "--data", data); err == nil || !strings.Contains(err.Error(), "last ran with --database-url") {
		t.Errorf("the command uses the abandoned embedded database: %v", err)
	}
	for _, name := range []string{"serve", "config", "doctor"} {
		err := run(t.Context(), []string{"rookery", name, "--data", data, "--listen", "127.0.0.1:0"}, io.Discard)
		if err == nil || !strings.Contains(err.Error(), "last ran with --database-url") {
			t.Errorf("%s uses the abandoned embedded database: %v", name, err)
		}
	}
	expectStorage(t, []string{"--data", data, "--database-url", server.databaseURL}, server.databaseURL, "/srv/files", "")
	expectStorage(t, []string{"--data", data, "--database-url", ""}, "", "/srv/files", "")
	if content, err := os.ReadFile(filepath.Join(data, lastStartFile)); err != nil || strings.Contains(string(content), "hunter2") {
		t.Errorf("%s, %v", content, err)
	}

	if err := (&config{data: data, blobURL: "s3://bucket"}).recordStart(); err != nil {
		t.Fatal(err)
	}
	for _, command := range [][]string{{"restore", "x.tar.zst"}, {"import", "discord", "servertest/testdata/discord"}} {
		err := run(t.Context(), append(append([]string{"rookery"}, command...), "--data", data), io.Discard)
		if err == nil || !strings.Contains(err.Error(), "last ran with --blob-url") {
			t.Errorf("%v stores files outside of the bucket: %v", command, err)
		}
	}
}
