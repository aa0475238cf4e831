package protocol

// AuditEmailSettings is the SMTP server that an owner has saved.
const AuditEmailSettings AuditSubject = "emailSettings"

// EmailSettings are what an owner has saved with SaveEmailSettings, except for the password.
type EmailSettings struct {
	Host      string `json:"host"`
	Port      int    `json:"port"`
	TLS       string `json:"tls" enum:"starttls,tls,none"`
	Username  string `json:"username"`
	From      string `json:"from"`
	PublicURL string `json:"publicUrl"`
}

// SaveEmailSettings sets the SMTP server of all nodes that have no --smtp-host.
type SaveEmailSettings struct {
	Host     string `json:"host" rule:"trim,max=253,printable,string,nonempty"`
	Port     int    `json:"port" rule:"optional,max=65535,min=0,int"` // 0: the usual one for tls
	TLS      string `json:"tls" rule:"enum=starttls;tls;none" enum:"starttls,tls,none"`
	Username string `json:"username" rule:"trim,optionalBlank,max=320,printable,string"` // empty: no login
	// Password can be empty to keep the saved one, but only if host, port, tls and username stay the same.
	Password string `json:"password" rule:"optional,max=2000,string"`
	From     string `json:"from" rule:"trim,max=400,printable,string,nonempty"` // an address, with or without a name
	// PublicURL begins the links in emails. It is required unless the server has --public-url.
	PublicURL string `json:"publicUrl" rule:"trim,optionalBlank,max=300,printable,string"`
}

// These operations need a fresh login, because the SMTP server sees all reset links and security notices.
var (
	EmailSaveSettings = Define[SaveEmailSettings, Success](Operation{
		Name: "email.saveSettings", Method: "PUT", Path: "/api/instance/email", Home: KindEdge,
		Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true,
		Audit: LoggedChange(AuditEmailSettings),
	})
	// EmailDeleteSettings deletes the SMTP settings that an owner has saved.
	EmailDeleteSettings = Define[None, Success](Operation{
		Name: "email.deleteSettings", Method: "DELETE", Path: "/api/instance/email", Home: KindEdge,
		Permission: ActionUpdateInstanceSettings, OwnersOnly: true, Reauth: true, Audit: Logged(),
	})
)
