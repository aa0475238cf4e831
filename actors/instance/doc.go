// Package instance implements the actor of the instance. There is one in the cluster. It owns the settings, the
// set-up, registrations, invites and quotas, and it changes the roles, bans and deletions of accounts.
//
// # Turns
//
// Package turn runs the actor. A turn is one call of a handler, which returns a turn.Outcome. Its fields say what
// happens next. Banning Ada shows the most important ones:
//
//  1. Task stores the ban in a transaction, which also ends Ada's logins. It runs on a goroutine of its own.
//  2. Asks are requests to other actors: Ada's user actor closes her sockets.
//  3. InvalidateAccounts makes every node drop Ada's account from its auth cache.
//  4. Reply goes to the administrator.
//
// turn.Await, turn.AwaitResult and turn.AwaitReply return an Outcome with a Task, turn.AskThen one with Asks.
// The function that follows Task or Asks runs in a new turn without a Caller, and returns the next Outcome. AwaitResult
// passes it the query's result. Messages are sent to other actors and not answered. Timers are sent to this actor.
//
// Turn.Owner identifies this actor to Postgres, which refuses its writes after another node has taken over the actor.
//
// # Terms
//
//   - Instance owners are users with the role OWNER. Other users get rights from the roles of the instance.
//   - An action is a right, such as BAN_USER. A role holds actions, and so do the users who have the role.
//   - The edge receives the requests of clients and sends them to the actor as commands.
//   - A placeholder is an account without a login that stands for the author of imported messages. When the real author
//     claims it, a merge moves the messages to the author's own account.
//   - protocol.NewID[protocol.AnyID]() returns a new UUID. Its caller converts it to a type of id, such as protocol.UserID.
//
// # Concurrency
//
// Only turns read or change State. Other turns run during a Task. But the Tasks of handlers with the option
// turn.Structural run one after the other, so two registrations never overlap. The edge hashes passwords (20 ms each).
//
// # Decisions
//
//   - The first user becomes an owner. SQL decides under a lock who is first, because the state in memory may be outdated
//     after an operator has changed the database, and two users could then become owners.
//   - A new role may hold any valid action, because nobody has the role yet. To assign or remove a role, a user must
//     hold its actions. To change it, the user must hold the actions that it gains or loses. Otherwise permission to
//     edit roles would be permission to do everything.
//   - These checks use the caller's roles at the time when the change is stored, because the caller may have lost a role
//     while the command was waiting.
//   - Instance Admins may assign and remove all default roles, although some hold actions that Instance Admin
//     lacks. To ban or delete an account, a user must be allowed to remove every role of that account.
//   - Members create invites to a community through the community's actor. New users can register with such an invite only
//     while registration is open. In the other modes, only the instance decides who gets an account.
package instance
