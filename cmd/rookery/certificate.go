package main

import (
	"cmp"
	"context"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/rookery-chat/rookery/cmd/rookery/admin"
	"github.com/rookery-chat/rookery/httpapi/certificate"
	"github.com/rookery-chat/rookery/persistence/textfile"
)

const (
	certificateCheckInterval   = time.Minute
	certificateWarningInterval = 24 * time.Hour

	reloadRemedy = "renew it; the server reloads the files automatically"
)

// nextCertificates returns the certificates that a server would load from files. checkCertificates reports unreadable ones.
func (c *config) nextCertificates() []admin.Certificate {
	files, _ := certificate.OpenFiles(c.https.tlsCert, c.https.tlsKey, slog.New(slog.DiscardHandler))
	return slices.Concat((&httpsPorts{files: files}).certificates(), c.startupCertificates(), c.databaseCertificates())
}

// certificates returns those that clients get at the moment.
func (p *httpsPorts) certificates() []admin.Certificate {
	switch {
	case p.files != nil:
		return describeCertificates("--tls-cert", reloadRemedy, p.files.Validity()...)
	case p.order != nil:
		return describeCertificates("--domain", "see the log for why its renewal fails", p.order.Validity()...)
	}
	return nil
}

// startupCertificates returns the certificates that a server reads only when it starts.
func (c *config) startupCertificates() (list []admin.Certificate) {
	const remedy = "renew it, and then restart the server"
	if mutualTLS, _ := c.clusterTLS(); mutualTLS != nil {
		authorities, _ := textfile.Read(c.clusterCA)
		chain := certificate.ChainValidity(&mutualTLS.Certificates[0], authorities)
		list = describeCertificates("--cluster-cert", remedy, chain[0])
		list = append(list, describeCertificates("issuer of --cluster-cert", remedy, chain[1:]...)...)
	}
	return list
}

// sslcertParameter fits both forms of a connection string. pgx reads the file for each connection, and doesn't reveal its name.
var sslcertParameter = regexp.MustCompile(`\bsslcert *= *(?:'([^']+)|([^&\s]+))`)

func (c *config) databaseCertificates() (list []admin.Certificate) {
	for _, database := range []struct{ setting, url string }{{"--database-url", c.databaseURL}, {"--database-replica-url", c.replicaURL}} {
		if parsed, err := pgconn.ParseConfig(database.url); database.url == "" || err != nil || parsed.TLSConfig == nil {
			continue
		}
		file := cmp.Or(os.Getenv("PGSSLCERT"), filepath.Join(os.Getenv("HOME"), ".postgresql", "postgresql.crt"))
		if match := sslcertParameter.FindStringSubmatch(database.url); match != nil {
			file, _ = url.PathUnescape(match[1] + match[2])
		}
		list = append(list, describeCertificates("sslcert of "+database.setting, reloadRemedy, certificate.FileValidity(file)...)...)
	}
	return list
}

func describeCertificates(setting, remedy string, chain ...certificate.Validity) (list []admin.Certificate) {
	for _, v := range chain {
		list = append(list, admin.Certificate{Validity: v, Setting: setting, Remedy: remedy})
	}
	return list
}

// watchCertificates sets s.certificates, and logs those that need renewal until the server stops.
func (s *server) watchCertificates(https *httpsPorts) {
	loaded := s.cfg.startupCertificates()
	s.certificates = func() []admin.Certificate {
		return slices.Concat(https.certificates(), loaded, s.cfg.databaseCertificates())
	}
	warner := &certificateWarner{log: s.log}
	warner.check(s.certificates(), time.Now())
	s.periodic = append(s.periodic, repeat(certificateCheckInterval, func(context.Context) { warner.check(s.certificates(), time.Now()) }))
}

// certificateWarner logs a certificate when it begins to expire, when it has expired, and then once a day.
type certificateWarner struct {
	log      *slog.Logger
	warnedAt map[string]time.Time // by problem
}

func (w *certificateWarner) check(list []admin.Certificate, now time.Time) {
	warnedAt := map[string]time.Time{}
	for _, c := range list {
		state, text := c.At(now)
		problem := c.Setting + ": " + text
		warnedAt[problem] = w.warnedAt[problem]
		if state == certificate.Valid || now.Sub(warnedAt[problem]) < certificateWarningInterval {
			continue
		}
		warnedAt[problem] = now
		if state == certificate.Expiring {
			w.log.Warn("a certificate expires soon", "problem", problem, "remedy", c.Remedy)
		} else {
			w.log.Error("a certificate is not valid, so new connections that need it fail", "problem", problem, "remedy", c.Remedy)
		}
	}
	w.warnedAt = warnedAt
}
