// Package instance implements the actor of the instance. There is one in the cluster. It owns the settings, the
// set-up, registrations, invites and quotas, and it changes the roles, bans and deletions of accounts.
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
