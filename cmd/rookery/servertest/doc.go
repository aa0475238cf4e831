// Package servertest has the tests that start whole servers: processes of cmd/rookery with their own
// Postgres, and around them real clients, browsers, LiveKit, Redis and PgBouncer.
//
// # Where to start
//
// The files harness_*_test.go have what several features use. The others have the tests and helpers of one feature.
//
//   - startNode and startCluster (harness_test.go) start servers.
//   - A scene (harness_scene_test.go) is a community with users in every role, written directly into the
//     database. newSceneFor stores only the part that a request names. A stage creates scenes on
//     running servers, and sharedStage returns one that many tests use at the same time.
//   - load.API sends REST requests, a driver (harness_driver_test.go) runs stock socket.io-client clients, and
//     dialNative (harness_native_test.go) connects a client of the native protocol.
//   - checkSchemas (harness_schema_test.go) compares REST answers and native frames with the OpenAPI and AsyncAPI documents.
//   - startNetwork (network_test.go) starts nodes in network namespaces with firewalls. Its recordHistory runs clients during
//     faults, and checks what they have sent and received.
//
// testdata/matrix.txt lists who may perform each operation. testdata/access.txt and
// testdata/events.txt list exceptions, with reasons, for foreign ids and for changes without events.
// testdata/hidden.txt and testdata/texts.txt do so for hidden channels and for erasure.
//
// # Time
//
// CPU time limits these tests, and a node with its database costs about a second of it. So use sharedStage where
// you can, and use runJob instead of waiting for a scheduled job. Run a whole part by itself: requests and drains
// have deadlines, which an overloaded machine misses. A new test begins with testenv.Part, unless it proves the main job.
//
// # Releases
//
// testdata/release has a directory with the data of each release. That of the previous release also has its answers, commands,
// events and OpenAPI description. TestUpgradeNodeByNode needs its server, which "make test-tools" builds.
//
// After a release, add its new kinds of data to the scripts in testdata/release, and copy them and release_*_test.go
// into a checkout of its commit. Record it there; TestRecordRelease logs the columns that are still empty.
//
//	ROOKERY_TEST_RECORD=DIRECTORY go test -v -run 'TestRecord(Release|Queries|WireTypes)$|TestEvents$|TestReleasedBot' \
//		./cmd/rookery/servertest ./persistence ./protocol
//
// Move wire.txt to protocol/testdata, and queries.json.gz to persistence/testdata/release. In persistence/backup/testdata,
// backup.* becomes COMMIT.*, and scheduled, encrypted and key.txt get the prefix "COMMIT-". The rest is COMMIT in testdata/release.
//
// Add the release to the lists in release_test.go, here and in package backup. Set PREVIOUS_RELEASE in the Makefile.
// Of the release before it, delete answers.json.gz, openapi.json.gz, commands.txt, discord.txt and events.txt.
// Raise both revisions in protocol/upgrade.go by one, and the oldest compatible schema in a migration. Delete what only
// nodes of the dropped revision needed: its gates and comments name it. Keep what reads its data.
//
// # Environment
//
// ROOKERY_TEST_BINARY names the server to test, with rookery-media beside it; without it the tests build both.
// A test fails if a server that was built with -race reports a data race. ROOKERY_TEST_SOAK runs the long versions of
// fault tests, and all cases where other runs take a sample. ROOKERY_TEST_SEED repeats the random choices of a test. With
// "go test -artifacts", the tests of network faults keep the whole log of each node.
package servertest
