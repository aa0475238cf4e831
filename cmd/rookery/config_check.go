package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/url"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/rookery-chat/rookery/actors/service/push"
	"github.com/rookery-chat/rookery/httpapi"
	"github.com/rookery-chat/rookery/httpapi/certificate"
	"github.com/rookery-chat/rookery/persistence"
	"github.com/rookery-chat/rookery/persistence/filecheck"
)

// check finds invalid values and contradictions before anything is opened. All commands call it, so config and doctor
// refuse what serve refuses: validate a new setting here, and not where the server uses it.
func (c *config) check() error {
	for _, checkPart := range []func() error{
		c.checkAddresses, c.checkStorage, c.checkHTTPS, c.checkClients, c.checkCluster, c.checkReplay, c.checkVoice,
		c.checkPush, c.checkEmail, c.outbound.check, c.discord.check, c.monitoring.check, c.encryption.check, c.backup.check,
	} {
		if err := checkPart(); err != nil {
			return err
		}
	}
	_, err := c.logger(io.Discard)
	return err
}

// checkCertificates reads the certificates that serve reads. Other commands may run as a user who cannot.
func (c *config) checkCertificates() error {
	if c.https.tlsCert != "" {
		if _, err := certificate.OpenFiles(c.https.tlsCert, c.https.tlsKey, slog.New(slog.DiscardHandler)); err != nil {
			return err
		}
	}
	_, err := c.clusterTLS()
	return err
}

func (c *config) checkStorage() error {
	if c.data == "" {
		return errors.New("--data must name a directory")
	}
	for name, dir := range map[string]string{"--data": c.data, "--files": c.filesDir} {
		if info, err := os.Stat(dir); errors.Is(err, syscall.ENOTDIR) || err == nil && !info.IsDir() {
			return fmt.Errorf("%s %s is not a directory", name, dir)
		}
	}
	if c.databaseURL != "" {
		u, err := url.Parse(c.databaseURL)
		if err != nil || (u.Scheme != "postgres" && u.Scheme != "postgresql") {
			return errors.New("--database-url must look like postgres://user:password@host:port/database")
		}
		if err := persistence.CheckDatabaseURL(c.databaseURL); err != nil {
			return fmt.Errorf("--database-url: %w", err)
		}
	}
	if c.replicaURL != "" {
		if c.databaseURL == "" {
			return errors.New("--database-replica-url needs --database-url, because the embedded Postgres has no replicas")
		}
		if err := persistence.CheckReplicaURL(c.replicaURL); err != nil {
			return fmt.Errorf("--database-replica-url: %w", err)
		}
	}
	if c.redisURL != "" {
		if err := persistence.CheckRedisURL(c.redisURL); err != nil {
			return fmt.Errorf("--redis-url: %w", err)
		}
	}
	if c.blobURL != "" {
		u, err := url.Parse(c.blobURL)
		isBucket := err == nil && slices.Contains([]string{"s3", "azblob", "gs"}, u.Scheme) && u.Host != ""
		if isDirectory := err == nil && u.Scheme == "file"; !isBucket && !isDirectory {
			return errors.New("--blob-url must look like s3://bucket, azblob://container or gs://bucket; " +
				"for a directory, use --files")
		}
	}
	if c.writeQueue < 1 {
		return errors.New("--write-queue must be at least 1")
	}
	return nil
}

func (c *config) checkPush() error {
	// With only one of the two keys, the server would ignore it and use a generated pair. Browsers that subscribed to web
	// push with the operator's public key would then receive nothing.
	if (c.vapidPublic == "") != (c.vapidPrivate == "") {
		return errors.New("$VAPID_PUBLIC_KEY and $VAPID_PRIVATE_KEY must be set together: with different keys, existing " +
			"push subscriptions stop working")
	}
	if c.vapidPublic == "" {
		return nil
	}
	_, err := push.New(push.Config{Keys: persistence.VAPID{PublicKey: c.vapidPublic, PrivateKey: c.vapidPrivate}})
	return err
}

func (c *config) checkAddresses() error {
	addresses := map[string]string{
		"--listen": c.listen, "--cluster-listen": c.clusterListen, "--profile-listen": c.profileListen,
		"--metrics-listen": c.monitoring.listen,
	}
	if c.https.enabled() {
		addresses["--https-listen"], addresses["--http-listen"] = c.https.httpsListen, c.https.httpListen
	}
	for name, addr := range addresses {
		isRequired := name == "--listen" || name == "--https-listen"
		if addr == "" && !isRequired { // an empty address turns the listener off
			continue
		}
		if !isHostPort(addr) {
			return fmt.Errorf("%s %q is not host:port, such as 127.0.0.1:3000 or [::1]:3000", name, addr)
		}
	}
	return nil
}

func isHostPort(address string) bool {
	_, port, err := net.SplitHostPort(address)
	if err == nil {
		_, err = net.DefaultResolver.LookupPort(context.Background(), "tcp", port) // also accepts names such as http
	}
	return err == nil
}

// checkClients checks the flags that decide what clients may do.
func (c *config) checkClients() error {
	if _, err := httpapi.ParseNetworks(c.trustNetworks); err != nil {
		return fmt.Errorf("--trusted-networks: %w", err)
	}
	if c.trustNetworks != "" && strings.TrimSpace(c.trustProxy) == "true" {
		return errors.New("--trusted-networks: with --trust-proxy true, anyone could claim a trusted address; name your proxy instead")
	}
	if _, err := httpapi.ParseTrustProxy(c.trustProxy); err != nil {
		return fmt.Errorf("--trust-proxy: %w", err)
	}
	if _, err := c.webClient(); err != nil {
		return fmt.Errorf("--web: %w", err)
	}
	for _, origin := range httpapi.ParseOrigins(c.corsOrigin) {
		scheme, host, ok := strings.Cut(origin, "://")
		isWellFormed := ok && scheme != "" && !strings.Contains(host, "/")
		if !isWellFormed && origin != "null" { // desktop clients send the origin "null" or "file://"
			return fmt.Errorf("--cors-origin %q is not like https://chat.example.com", origin)
		}
	}
	if err := filecheck.CheckTypes(filecheck.ParseTypes(c.refusedTypes)); err != nil {
		return fmt.Errorf("--refuse-files: %w", err)
	}
	switch httpapi.SetupAccess(c.setupAccess) {
	case httpapi.SetupDirect, httpapi.SetupLocal, httpapi.SetupAnyone, httpapi.SetupLink:
	default:
		return fmt.Errorf("--setup-access is %q, must be local, link or anyone", c.setupAccess)
	}
	if c.resumeWindow < 0 || c.resumeWindow > time.Hour {
		return errors.New("--resume-window must be from 0 to 1h")
	}
	if c.resumeMemory < 1 || c.resumeMemory > 65536 {
		return errors.New("--resume-memory must be from 1 to 65536 (MiB)")
	}
	return nil
}

// maxNodeName is the maximum length of --node-name in bytes. The name travels in gossip messages, which are small.
const maxNodeName = 64

func (c *config) checkCluster() error {
	if len(c.nodeName) > maxNodeName {
		return fmt.Errorf("--node-name has %d bytes, at most %d are possible", len(c.nodeName), maxNodeName)
	}
	if c.join != "" && c.clusterListen == "" {
		return errors.New("--join needs --cluster-listen")
	}
	if c.clusterAdvertise != "" && c.clusterListen == "" {
		return errors.New("--cluster-advertise needs --cluster-listen")
	}
	_, _, splitErr := net.SplitHostPort(c.clusterAdvertise)
	if hasPort := splitErr == nil; hasPort && !isHostPort(c.clusterAdvertise) {
		return fmt.Errorf("--cluster-advertise %q is not host or host:port", c.clusterAdvertise)
	}
	if c.join != "" && c.databaseURL == "" {
		return errors.New("nodes of a cluster share one database: give all of them the same --database-url")
	}
	hasAllTLSFiles := c.clusterCert != "" && c.clusterKey != "" && c.clusterCA != ""
	hasAnyTLSFile := c.clusterCert != "" || c.clusterKey != "" || c.clusterCA != ""
	if hasAnyTLSFile && !hasAllTLSFiles {
		return errors.New("--cluster-cert, --cluster-key and --cluster-ca must be set together")
	}
	return nil
}
