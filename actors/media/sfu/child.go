package sfu

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"strconv"
	"time"

	"github.com/rookery-chat/rookery/protocol/retry"
)

const (
	startTimeout      = 20 * time.Second
	startPollInterval = 20 * time.Millisecond
	healthyAfter      = 30 * time.Second // after a child has run this long, the restart delay starts over
	killTimeout       = 10 * time.Second // how long a child has to exit after its input is closed, before it is killed
)

var restartSchedule = retry.Schedule{First: 250 * time.Millisecond, Longest: 10 * time.Second}

// supervise waits until the media server is first needed, and then keeps a child running until ctx ends.
func (s *Server) supervise(ctx context.Context) {
	defer close(s.stopped)
	select {
	case <-s.needed:
	case <-ctx.Done():
		return
	}
	delays := restartSchedule.Delays()
	for {
		s.awaitLease(ctx)
		began := time.Now()
		err := s.runChild(ctx)
		s.setAPIURL("") // no child is running
		if ctx.Err() != nil {
			return
		}
		if time.Since(began) > healthyAfter {
			delays.Reset()
		}
		delay := delays.NextBackOff()
		s.log.Warn("the LiveKit server ended and is started again", "program", s.cfg.Command[0], "error", err, "delay", delay)
		select {
		case <-time.After(delay):
		case <-ctx.Done():
			return
		}
	}
}

// prepareChild chooses the ports of the next child, and returns its configuration and the URL of its API.
func (s *Server) prepareChild(stop context.CancelFunc) (config []byte, url string, err error) {
	paths, pathsErr := s.cfg.freePaths() // another process may have taken a port since the last child exited
	signalPort, signalErr := probeTCPPort(s.cfg.SignalAddress, anyPort)
	turnPort, turnErr := probeTCPPort(s.cfg.SignalAddress, anyPort)
	if err := errors.Join(pathsErr, signalErr, turnErr); err != nil {
		return nil, "", err
	}
	withPort := func(port int) string { return net.JoinHostPort(s.cfg.SignalAddress.String(), strconv.Itoa(port)) }
	s.mu.Lock()
	defer s.mu.Unlock()
	s.paths = paths
	if paths.TURNPort != 0 {
		s.turnAddress = withPort(turnPort)
	}
	s.stopChild = stop
	cfg := s.cfg
	cfg.Secret = *s.secret.Load()
	config, err = cfg.childConfig(paths, signalPort, turnPort)
	return config, "http://" + withPort(signalPort), err
}

// runChild starts a child, and returns the reason when it has exited. If ctx ends, it stops the child.
func (s *Server) runChild(ctx context.Context) error {
	running, stop := context.WithCancel(ctx) // ends when the child exits or must exit
	defer stop()
	config, url, err := s.prepareChild(stop)
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(running, s.cfg.Command[0], s.cfg.Command[1:]...)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel = stdin.Close // the child exits when its input is closed
	cmd.WaitDelay = killTimeout
	output, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cmd.Stderr = cmd.Stdout
	if err := s.cfg.startChild(cmd); err != nil {
		return err
	}
	exited := make(chan error, 1)
	go func() {
		defer stop()
		lastError := s.logOutput(output) // blocks until the child exits; the last logged error usually says why
		exited <- errors.Join(cmd.Wait(), lastError)
	}()
	if _, err := stdin.Write(config); err != nil { // the child has exited
		s.log.Debug("LiveKit did not read its configuration", "error", err)
	}
	go s.sendLeases(stdin)
	bypassProxy(url) // LiveKit's client library must not use an HTTP proxy for this URL
	err = awaitReachable(running, url)
	paths := s.Paths()
	if err == nil && paths.isBehindNAT {
		url, err = s.startNATProxy(running, url)
	}
	if err == nil {
		s.log.Info("LiveKit is running", "signalling", url, "udp", paths.UDPPort, "tcp", paths.TCPPort, "turn", paths.TURNPort,
			"media", paths.Host)
		s.setAPIURL(url)
		<-running.Done()
	}
	stop()
	return errors.Join(err, <-exited)
}

func awaitReachable(ctx context.Context, url string) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for !Reachable(ctx, url) {
		select {
		case <-ctx.Done():
			return fmt.Errorf("LiveKit does not answer: %w", ctx.Err())
		case <-time.After(startPollInterval):
		}
	}
	return nil
}

// logOutput logs a child's output (JSON from LiveKit, plain text from the Go runtime) and returns the last error in it.
func (s *Server) logOutput(output io.Reader) (lastError error) {
	lines := bufio.NewReader(output)
	for {
		line, _, err := lines.ReadLine() // a very long line counts as several
		if err != nil {
			return lastError
		}
		var entry struct{ Level, Msg, Error string }
		if json.Unmarshal(line, &entry) != nil { // plain text, such as a panic, counts as an error
			entry.Level, entry.Msg = "error", string(line)
		}
		if entry.Error != "" {
			entry.Msg += ": " + entry.Error
		}
		if entry.Level == "error" && entry.Msg != "" { // warnings don't explain an exit
			lastError = errors.New(entry.Msg)
		}
		s.log.Debug("LiveKit", "level", entry.Level, "message", entry.Msg)
	}
}
