package settings

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/urfave/cli/v3"
)

const (
	// prefix begins the names of Rookery's own environment variables.
	prefix = "ROOKERY_"
	// testPrefix begins the variables that configure tests. A server that a test starts inherits them, so Check allows them.
	testPrefix = prefix + "TEST_"
	// ImportVariable belongs to a flag of the command import. Check allows it for all commands, which share a shell.
	ImportVariable = prefix + "IMPORT_FROM"
)

// kubernetesVariable matches the variables that Kubernetes sets in each container for a service whose name begins with
// rookery, such as ROOKERY_SERVICE_HOST and ROOKERY_PORT_3000_TCP_ADDR. Check allows them.
var kubernetesVariable = regexp.MustCompile(`^ROOKERY_([A-Z0-9_]+_)?(SERVICE_(HOST|PORT)|PORT(_[0-9]+_(TCP|UDP|SCTP)|$))`)

// Check returns the first problem that it finds: a configuration file or a file with a secret that cannot be read, an
// unknown key in the configuration file, a masked secret, or a wrong environment variable.
func (s *Set) Check() error {
	if errs := s.configFile().errs; len(errs) > 0 {
		return errs[0]
	}
	var knownKeys []string
	for _, item := range s.all {
		knownKeys = append(knownKeys, item.name)
	}
	for key := range s.configFile().values {
		if !slices.Contains(knownKeys, key) {
			return fmt.Errorf("%s: there is no setting %q%s", s.configPath, key, didYouMean(key, knownKeys))
		}
	}
	for _, item := range s.all {
		if secret, _ := item.flag.Get().(string); item.isSecret && IsMasked(secret) {
			return fmt.Errorf("%s has %s, which rookery config prints instead of a secret: enter the real value or remove "+
				"the setting", item.name, masked)
		}
	}
	return s.checkVariables()
}

// checkVariables returns an error for an unknown ROOKERY_ variable, or for a secret that is set as both X and X_FILE.
func (s *Set) checkVariables() error {
	var known []string
	for _, item := range s.all {
		known = append(known, item.variable)
	}
	known = append(known, configVariable, ImportVariable)
	for _, item := range s.all {
		if item.isSecret {
			known = append(known, item.variable+fileSuffix)
			if os.Getenv(item.variable) != "" && os.Getenv(item.variable+fileSuffix) != "" {
				return fmt.Errorf("$%s and $%s%s are both set: remove one", item.variable, item.variable, fileSuffix)
			}
		}
	}
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		isForServer := strings.HasPrefix(name, prefix) && !strings.HasPrefix(name, testPrefix)
		if !isForServer || slices.Contains(known, name) || kubernetesVariable.MatchString(name) {
			continue
		}
		return fmt.Errorf("there is no environment variable %s%s", name, s.variableHint(name, known))
	}
	return nil
}

// variableHint is didYouMean for a variable. Variables that Semaphore Chat had first have no prefix, so an operator who
// derives one from its flag, such as ROOKERY_FILES for FILE_UPLOAD_DEST, gets a name that is not similar to the right one.
func (s *Set) variableHint(wrong string, known []string) string {
	unprefixed := strings.TrimPrefix(wrong, prefix)
	if slices.Contains(known, unprefixed) {
		return ", did you mean " + unprefixed + "?"
	}
	if item := s.find(strings.ReplaceAll(strings.ToLower(unprefixed), "_", "-")); item != nil {
		return ", did you mean " + item.variable + "?"
	}
	return didYouMean(wrong, known)
}

// didYouMean returns ", did you mean X?", where X is the known name most similar to the wrong name. It returns "" if no
// name is similar. Package cli offers suggestions only for flags, so each name is wrapped in a flag.
func didYouMean(wrong string, known []string) string {
	flags := make([]cli.Flag, len(known))
	for i, name := range known {
		flags[i] = &cli.StringFlag{Name: name}
	}
	if best := strings.TrimLeft(cli.SuggestFlag(flags, wrong, true /* do not suggest --help */), "-"); best != "" {
		return ", did you mean " + best + "?"
	}
	return ""
}
