package pgtest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/persistence/embedded"
)

// URLVariable is the environment variable with the URL of a server to use instead of an embedded one.
const URLVariable = "ROOKERY_TEST_POSTGRES_URL"

// keeperVariable turns a test binary into the keeper of the shared server. Its value is the process ID of the go command.
const keeperVariable = "ROOKERY_TEST_KEEP_POSTGRES_FOR"

// sharedServer returns the URL of the server that all packages of one "go test" share: starting a server and creating the schema
// cost more CPU time than the tests of most packages. A test binary that was started otherwise has its own.
var sharedServer = sync.OnceValues(func() (string, error) {
	if url := os.Getenv(URLVariable); url != "" {
		return url, nil
	}
	if workDir := filepath.Dir(filepath.Dir(os.Args[0])); strings.HasPrefix(filepath.Base(workDir), "go-build") {
		url, err := findOrStartKeeper(workDir, strconv.Itoa(os.Getppid()))
		return url, errors.Join(err, os.Setenv(URLVariable, url)) // for child processes of the tests
	}
	return startSharedServer()
})

// findOrStartKeeper keeps the URL in the go command's temporary directory, which is private and ends with that command.
func findOrStartKeeper(workDir, goCommand string) (string, error) {
	file, err := os.OpenFile(filepath.Join(workDir, "postgres-"+goCommand), os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return "", err
	}
	defer file.Close() // releases the lock
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX); err != nil {
		return "", err
	}
	if url, err := io.ReadAll(file); err != nil || len(url) > 0 {
		return string(url), err
	}
	keeper := exec.CommandContext(context.Background(), os.Args[0])
	keeper.Env = append(os.Environ(), keeperVariable+"="+goCommand)
	output, err := keeper.StdoutPipe()
	if err == nil {
		err = keeper.Start()
	}
	if err != nil {
		return "", err
	}
	line, _ := bufio.NewReader(output).ReadString('\n')
	url, isRunning := strings.CutPrefix(strings.TrimSpace(line), "url ")
	if !isRunning {
		return "", errors.Join(errors.New(url), keeper.Wait())
	}
	_, err = file.WriteString(url)
	return url, err
}

// The keeper runs no tests. It prints the URL or an error, and ends after the go command. Then the reaper cleans up.
func init() {
	goCommand, err := strconv.Atoi(os.Getenv(keeperVariable))
	if err != nil {
		return
	}
	url, err := startSharedServer()
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	fmt.Println("url", url)
	for syscall.Kill(goCommand, 0) == nil {
		time.Sleep(200 * time.Millisecond)
	}
	os.Exit(0)
}

func startSharedServer() (url string, err error) {
	parent, err := sharedDir()
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	server, err := embedded.Start(ctx, embedded.Config{Dir: filepath.Join(parent.path, "shared"), Settings: fastSettings})
	if err != nil {
		return "", fmt.Errorf("start the Postgres for tests: %w", err)
	}
	return server.URL(), nil
}
