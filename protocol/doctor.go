package protocol

// Finding is the result of one of the checks of rookery doctor. Its texts are English, and can change with any release.
type Finding struct {
	State   string `json:"state" enum:"ok,note,problem"` // a note is a problem, unless it is intended
	Subject string `json:"subject"`
	Text    string `json:"text"`
	Remedy  string `json:"remedy,omitempty"`
}

// The values of ProxyWarning.Cause.
const (
	ProxyUntrusted     = "UNTRUSTED"      // X-Forwarded-For has the client's address, but --trust-proxy doesn't reach it
	ProxyNotForwarding = "NOT_FORWARDING" // X-Forwarded-For lacks the client's address
)

// ProxyWarning says why a client's address looks like that of a proxy.
type ProxyWarning struct {
	Cause           string `json:"cause" enum:"UNTRUSTED,NOT_FORWARDING"`
	ReportedAddress string `json:"reportedAddress"` // the client's IP address, according to a header; may be empty
}

// DoctorReport has the findings of the node that answers, and how that node sees the caller.
type DoctorReport struct {
	Findings      []Finding     `json:"findings"`  // problems first, then notes
	CheckedAt     Instant       `json:"checkedAt"` // requests within five seconds share their findings
	ClientAddress string        `json:"clientAddress"`
	ProxyWarning  *ProxyWarning `json:"proxyWarning"` // always null over a socket
}

// DoctorRun checks the server's setup as the command rookery doctor does, and returns the findings.
var DoctorRun = Define[None, DoctorReport](Operation{
	Name: "doctor.run", Method: "GET", Path: "/api/instance/doctor",
	Home: KindEdge, Permission: ActionReadInstanceStats, OwnersOnly: true,
})
