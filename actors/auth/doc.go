// Package auth authenticates callers. It issues and verifies tokens, hashes and checks passwords, and caches accounts
// on every node. An account's role, rights, ban and revoked tokens decide whether a valid token is still accepted.
//
// It owns the format of the tokens, the password hashes, and the actor named "gate" that runs on every node and
// receives invalidations. It stores nothing: package login creates sessions (logins) and stores their refresh tokens.
//
// # A change of an account
//
// An administrator bans Ada, who is connected to two nodes:
//
//  1. The ban is written to Postgres.
//  2. InvalidateAccount asks every node to drop Ada's account from its cache, and waits until each has done so or is out.
//  3. The administrator gets the answer. Now each request of Ada loads her account again and is refused.
//
// A node that may be out of the cluster authenticates nobody, and drops its cached accounts before it returns. A node
// that dies between steps 1 and 2 has informed nobody, so all nodes drop their cached accounts when one disappears.
//
// # Open sockets
//
// A socket logs in once and stays open for days. Each invalidation changes the generation of the account. Before each
// operation the socket calls Recheck, which costs one atomic read while the generation is unchanged.
//
// # Concurrency
//
// Any goroutine may call the methods. Authenticate reads a cache; on a miss one goroutine per user loads the account
// and all callers wait for it. A load that began before an invalidation is not used afterwards.
//
// A password hash takes 19 MiB and about 20 ms of a CPU, so only a few run at the same time. Others wait in a queue.
//
// # Decisions
//
//   - Rights come from the account's row and never from the token. The token's claim "role" is for clients only.
//   - Access and refresh tokens have different keys. A refresh token also needs its row in Postgres.
//   - The signature of an access token is verified once in 10 s per node. The cache holds only the SHA-256 of the token.
//   - Passwords are hashed in Unicode NFC, because systems encode accented letters differently. Hashes of another form
//     still work and are replaced at the next login.
package auth
