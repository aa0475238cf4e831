// Package embedded runs the Postgres server of an instance that has no database URL.
//
// On first use, Start creates the data of the server in a directory. It starts the server on a free port of 127.0.0.1,
// and starts it again if it crashes. If the installed major version of Postgres is newer than that of the data, Start
// upgrades the data with pg_upgrade. It keeps the old data until the new server has started.
//
// When a package manager replaces the program files, the server restarts with the new ones. It keeps running until they
// have stopped changing and have passed a trial, and until no backup, import or migration is running.
//
// The package uses an installed Postgres and never installs one. Postgres refuses to run as root, so root starts it as an
// unprivileged user (see type account). On Linux that user needs no access to the parents of the directory.
//
// If this process is killed on Linux, its server ends too. Elsewhere the server becomes an orphan, which the next Start
// stops. In this package, "cluster" has its Postgres meaning: the data directory of one server.
//
// # Concurrency
//
// A lock file ensures that only one process uses a directory. Type Postgres is safe for concurrent use. Close all
// connections before Stop.
//
// # Reasons
//
//   - The server listens on a port and not on a Unix socket, because the path of a socket has at most about 100 bytes.
//     The path of a data directory can be longer.
//   - Nobody can log in as the superuser. The role and the database are created in single-user mode, which needs no
//     login.
package embedded
