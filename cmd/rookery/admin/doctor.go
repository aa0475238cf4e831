package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/protocol"
)

// States of a finding.
const (
	stateOK      = "ok"
	stateNote    = "note" // a problem, unless it is intended
	stateProblem = "problem"
)

type finding protocol.Finding

// examination is one run of doctor. It holds what the checks need, and collects their findings.
type examination struct {
	Settings                        // the running server's settings, or this command's if no server is running
	server   *client                // client of the running server; nil: no server is running
	nodes    []protocol.ClusterNode // the nodes that the running server lists
	storage  protocol.StorageHealth // of the running server
	findings []finding

	isWaiting bool // the server waits for another one
}

func (e *examination) ok(subject, format string, args ...any) {
	e.findings = append(e.findings, finding{stateOK, subject, fmt.Sprintf(format, args...), ""})
}

func (e *examination) note(subject, remedy, format string, args ...any) {
	e.findings = append(e.findings, finding{stateNote, subject, fmt.Sprintf(format, args...), remedy})
}

func (e *examination) problem(subject, remedy, format string, args ...any) {
	e.findings = append(e.findings, finding{stateProblem, subject, fmt.Sprintf(format, args...), remedy})
}

func doctorCommand() cli.Command {
	return cli.Command{
		Name: "doctor", Usage: "check this server for problems and suggest fixes; exits with code 1 if it finds any",
		Description: "Changes nothing, and works whether the server is running or stopped.", Flags: []cli.Flag{jsonFlag()},
	}
}

// doctor implements "rookery doctor". It returns an error if a check finds a problem.
func doctor(ctx context.Context, h *Host, command *cli.Command) error {
	// Only root and the server's user can read the data directory. For any other user, the checks would report false
	// problems.
	_, statErr := os.Stat(h.Settings.Data)
	dataExists, isRoot := statErr == nil, os.Geteuid() == 0
	if dataExists && !isRoot {
		if err := h.Settings.CheckUser(); err != nil { // fails unless this process runs as the server's user
			return err
		}
	}
	e := &examination{Settings: h.Settings}
	e.ok("settings", "they are valid; rookery config prints them") // otherwise this command would not have started
	e.checkServer(ctx)
	if !e.isWaiting { // the other checks would take it for stopped, and find its ports in use
		e.checkParts(ctx)
	}
	if err := printResult(command, e.findings, e.write); err != nil {
		return err
	}
	problems := 0
	for _, f := range e.findings {
		if f.State == stateProblem {
			problems++
		}
	}
	if problems > 0 {
		return errors.New("doctor found " + pluralize(problems, "problem"))
	}
	return nil
}

// checkParts runs the checks that follow checkServer.
func (e *examination) checkParts(ctx context.Context) {
	for _, check := range []func(context.Context){
		e.checkPostgres, e.checkFiles, e.checkStorage, e.checkStorageOwner, e.checkDisks, e.checkOpenFiles, e.checkPorts,
		e.checkCertificates, e.checkCluster, e.checkVoice, e.checkEmail, e.checkBackups, e.checkSecrets,
	} {
		check(ctx)
	}
}

// write prints the findings as a table. A remedy is in a row of its own.
func (e *examination) write(out io.Writer) {
	var rows []string
	for _, f := range e.findings {
		rows = append(rows, fmt.Sprintf("%s\t%s\t%s", f.State, f.Subject, f.Text))
		if f.Remedy != "" {
			rows = append(rows, "\t\t-> "+f.Remedy)
		}
	}
	writeTable(out, rows)
}

// checkServer finds out whether the server is running and ready for clients. It must be the first check: if a server is
// running, it sets e.server, e.Settings, e.storage and e.nodes for the other checks.
func (e *examination) checkServer(ctx context.Context) {
	const subject = "server"
	c, err := connect(ctx, e.Data)
	waiting, isWaiting := errors.AsType[*Waiting](err)
	switch {
	case isWaiting:
		e.isWaiting = true
		e.problem(subject, waiting.Remedy, "waiting, because %s", waiting.Reason)
		return
	case errors.Is(err, errNoServer):
		e.ok(subject, "not running with the data directory %s", e.Data)
		return
	case err != nil:
		e.problem(subject, "see the server's log, and run doctor as the server's user", "%v", err)
		return
	}
	e.server, e.Settings = c, c.Settings
	e.storage = c.examineStorage(ctx) // before the nodes are listed with their storage problems
	if _, err := c.send(ctx, "GET", "/readyz", nil); err != nil {
		e.problem(subject, "see its log", "running, but not ready for clients: %s", firstLine(err))
	} else {
		e.ok(subject, "running at %s", c.URL)
	}
	if c.OutReason != "" { // /readyz has given the reason
		return
	}
	if c.Token == "" { // connect gets the token of an owner, if there is one
		e.note(subject, "open "+c.SetupLink, "the server has no owner yet")
		return
	}
	if e.nodes, err = call(ctx, c, protocol.NodeList, protocol.None{}); err != nil {
		e.problem(subject, "see its log", "it does not list its nodes: %s", firstLine(err))
	}
}

// firstLine returns the first line of the error's text, or "it gives no reason" if the text is empty.
func firstLine(err error) string {
	line, _, _ := strings.Cut(strings.TrimSpace(err.Error()), "\n")
	return cmp.Or(line, "it gives no reason")
}
