// Package backup writes the data of a server into one archive, and restores it.
//
//	summary, err := backup.Create(ctx, backup.Source{DB: db, Blobs: blobs}, w)
//	archive, err := backup.Open(name, nil /* no Progress */)
//	err = archive.Restore(ctx, db, blobs)
//
// # Format
//
// An archive is a tar compressed with zstd, so that people can open it without this program. Its entries are, in this
// order:
//
//	manifest.json               the versions of format and schema, the tables, and a generated encryption key
//	database/message/000001.copy rows in the text format of COPY, whole rows in each part
//	files/ab/cdef...            bytes of uploaded files and thumbnails, under their storage_path
//	missing/000001.txt          files that the database names, but the storage did not have
//	checksums/000001.sha256     as sha256sum writes them; each list covers the entries since the previous list
//
// Every later release must read this format, 1, and format 2 below. testdata has backups in both, which releases wrote.
//
// # Scheduled backups
//
// A Scheduler writes archives of format 2, which lack files/. Each database has its own series in the destination:
//
//	rookery-SERIES/NAME.tar.zst   written after its files and its list
//	rookery-SERIES/NAME.files     the checksum, size and path of each of its files
//	rookery-SERIES/files/ab/...   the pool: each file once, as a hard link if possible
//	rookery-SERIES/check.json     what the next backup rereads, the checksums of the archives, and what is known to be damaged
//
// With Source.Recipients, the archive and each pooled file are age files, and the names are NAME.tar.zst.age, NAME.files-ID
// and files-ID/. Each list of keys has its own pool, so one private key opens all of a backup. The list of files stays in the
// clear, because rotation and the check need it, and the server has no private key. Without Recipients, the archive lacks the
// keys that sign access tokens and admit nodes.
//
// A series in the default destination of a bucket lacks that bucket's uploads: see Manifest.FilesInBucket.
//
// A node deletes only in its database's series, while it holds the persistence.BackupLock, and if the database has a
// record of every backup there. The exception is Scheduler.DeleteAll, which an owner asks for. Scheduler.DeleteFormer
// needs the same proof in a former destination. No listing alone proves that an entry is absent: see series.contents.
//
// # Consistency
//
// Create reads all tables in one transaction, and then the files that they name. Files never change. Nodes keep the
// bytes of files that are deleted during a backup (persistence.KeepDeletedFiles). Create fails if the storage lacks more
// than a few files (Summary.CheckMissing). Restore accepts such an archive, because it may be the only one.
//
// Restore checks the archive, stores the files, and only then stores all rows in one transaction. So no connection idles,
// and an interrupted Restore can be run again. It reads each file in a pool once, and compares the checksum before the
// storage commits the file. It creates the archive's version of the schema; the next start of the server applies newer
// migrations. It replaces what a server has written into a database that has no users yet, because packages and
// containers start their server before the operator can restore.
//
// Only content that was read and is wrong is a DamageError or a Lost file. A failure of the source is a ReadError.
//
// # Concurrency
//
// The functions block. Their Progress callback may run on another goroutine. Only a Scheduler needs memory for each file.
// Servers may run during Create. A server that starts while Restore stores the rows waits until Restore has finished.
// For one that starts earlier, see Archive.RequireStopped.
//
// # Reasons
//
//   - Rows are copied by COPY and not by pg_dump, because the tools of Postgres may be missing or older than the
//     server, and because data can move to another version of Postgres.
//   - The rows of a table are in parts, because tar writes the size of an entry before its content.
//   - Restore raises the epoch of every lease (the number that grows with each new owner of an actor). Clients may have
//     received messages after the backup. If their epoch were reused, they would not notice that those messages are lost.
package backup
