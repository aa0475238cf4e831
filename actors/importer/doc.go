// Package importer copies the data of other chat servers into this one.
//
// A source reads the exports of one chat program and passes on records, such as users and messages. The core, which is
// the rest of this package, checks and repairs the records, chooses free names, copies files, sorts messages, stores
// all of it in large batches, continues after an interruption, and writes a report. Package semaphore is different: it
// reads the database of a server with nearly the same tables, and passes on table rows instead of records.
//
// # Words
//
//   - The origin is the server from which an export comes. The instance is this server, with all its nodes.
//   - An owner manages the instance, and an administrator only a community.
//   - A part is a piece of an export that a source reads in one go, such as a file.
//   - A job is an import that is ready to begin. It consists of steps: one for each part, and then one for messages.
//   - A placeholder is an imported user. Nobody can log in as a placeholder. A person claims it with a claim link,
//     either by registering or with an account that they already have.
//   - The spool is the table import_message. Messages wait there until all parts are read, because they must be stored
//     in the order of their times, and exports have another order.
//   - The extra of a message is what it has besides text, reactions and files, such as embeds: boxes with a title, a
//     text and pictures.
//
// # How to write a source
//
// A source implements Source. Its method Parts lists the parts, and the Read function of a part could look like this:
//
//	func (s *export) readUsers(ctx context.Context, out importer.Output) error {
//		for i, u := range users {
//			location := fmt.Sprintf("users.json: user %d", i+1)
//			if err := out.Add(location, importer.User{Key: u.ID, Username: u.Name}); err != nil {
//				return err
//			}
//		}
//		return nil
//	}
//
// Rules for sources:
//
//   - A Key is the id of a record in the export. It is the same in every export of the same server, and unique among
//     the records of one type. A repeated import recognises records by it. The core turns keys into ids of this server.
//   - A record may refer to other records by their keys. Add a record before those that refer to it: first users and
//     communities, then roles and categories, channels, and members. Messages are different: they may come in any order, so
//     a reply may come before the message to which it replies.
//   - Add the same record as often as you like, for instance the author with every message. The first copy is stored.
//   - location says where a record is in the export, so that people can find it: the file, and the line, number or id.
//   - Pass on what the export says, even if it is strange. The core repairs or refuses long names, impossible times,
//     wrong files, and control characters, and reports that. A source only reports what it cannot express as a record:
//     with LeaveOut, or with Repaired if it passes on the rest of the record.
//   - Read returns an error only if the whole import must stop: if Add has failed, or the export cannot be read at all.
//     If the rest of a part is damaged, call LeaveOut and return nil.
//   - Keep nothing in memory that grows with the number of messages. Decode files as streams.
//
// A Remote reads a running server instead of files. It also knows permissions, which later imports update: see mirror.go and review.go.
// After its messages come those that were deleted (removal.go), reactions (reaction.go) and failed downloads (download.go).
//
// NewJob makes the job for a source. A new source also needs a subcommand in cmd/rookery/import.go and a case in sources.Open.
// Its tests need no database: they implement Output and compare the records.
//
// # How records are stored
//
//	Part.Read ─ recordWriter ─► users, communities, channels ... (tables of importdb.Table)
//	                       └──► the spool ─ storeMessages ─► messages with reactions, files and pins
//
// Each transaction also stores the report of its step. So an interrupted import continues with the right numbers, and a
// record that is stored already is recognised by its id: see importdb.Import.
//
// A message keeps its time even if newer ones are already in its channel, but may be appended after them: see
// persistence/importdb/order.go. Files pass the checks of uploads: see Store.StoreContent. Nothing may be dropped or changed
// without a line in the report. merge.go decides what a repeated import changes in a stored message. A dry run
// runs the same steps with a Store that only predicts: see dryrun.go. deleted.go handles what was deleted here.
//
// # Concurrency
//
// The core calls the methods of a Source one at a time, except where Remote says otherwise. A Source must call those of
// Output one at a time too.
// The core calls each Part.Read twice: first to count the records, then for the import or the dry run.
package importer
