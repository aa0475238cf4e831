package servertest

import "testing"

// After a rollback, as during an upgrade, old nodes find tags that they don't know.
func TestPreviousReleaseWritesEnglishForNewLanguages(t *testing.T) {
	t.Parallel()
	program, s := previousProgram(t), newEmailStage(t)
	u := s.newUser(t, "ada")
	u.confirm("", u.confirmationToken(u.address))
	u.expect("", "PUT /api/account/language", "language", "fr")
	if err := s.stop(); err != nil {
		t.Fatal(err)
	}
	s.node = startNode(t, append(s.smtp.Flags(), programPrefix+program, "--database-url", s.database, "--public-url", emailPublicURL,
		variablePrefix+"SSL_CERT_FILE="+s.smtp.CertFile)...)
	u.forgot(u.address)
	u.receive(u.address, "Reset your password")
}
