package admin

import "context"

// checkStorage reports what the running nodes have found out about their storage of uploaded files.
func (e *examination) checkStorage(context.Context) {
	const subject = "storage"
	isHealthy := len(e.nodes) > 0
	for i := range e.nodes {
		if n := &e.nodes[i]; n.StorageProblem != "" {
			isHealthy = false
			e.problem(subject, "give all nodes the same --files and --blob-url, and check that the files are there",
				"node %s can't serve all files: %s", nodeLabel(e.nodes, n), n.StorageProblem)
		}
	}
	if isHealthy {
		e.ok(subject, "no node reports a problem with uploaded files")
	}
}
