package protocol

// AuditTerms is the text of the Terms.
const AuditTerms AuditSubject = "terms"

// Terms is the operator's page of terms, privacy, contact and minimum age. Anyone can read it at /public/terms.
type Terms struct {
	Text string `json:"text" rule:"trim,max=30000,string"` // in the Markdown of messages; empty: there is no page
}

// Operations on the terms.
var (
	// InstanceTerms returns the text of the server's terms page.
	InstanceTerms = Define[None, Terms](Operation{
		Name: "instance.terms", Method: "GET", Path: "/api/instance/terms", Home: KindEdge, Permission: ActionReadInstanceSettings,
	})
	// InstanceSetTerms replaces the text of the server's terms page. An empty text removes the page.
	InstanceSetTerms = Define[Terms, Terms](Operation{
		Name: "instance.setTerms", Method: "PUT", Path: "/api/instance/terms",
		Home: KindInstance, Key: KeySingleton, Permission: ActionUpdateInstanceSettings, Audit: LoggedChange(AuditTerms),
	})
)
