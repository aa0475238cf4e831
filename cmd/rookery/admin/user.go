package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v3"

	"github.com/rookery-chat/rookery/protocol"
)

// userCommands returns the subcommands of "rookery user". configure adds the flags for the server's settings to a
// command, and sets its action.
func userCommands(configure func(cli.Command, Action) *cli.Command) []*cli.Command {
	withUser := func(name, usage string, run userAction, flags ...cli.Flag) *cli.Command {
		flags = append(flags, &cli.StringFlag{Name: "reason", Usage: "`text` for the audit log"})
		return configure(cli.Command{Name: name, Usage: usage, ArgsUsage: "USER", Flags: flags}, onUser(run))
	}
	return []*cli.Command{
		configure(cli.Command{Name: "list", Usage: "list users, newest first", Flags: []cli.Flag{
			&cli.StringFlag{Name: "search",
				Usage: "only users whose username, display name or email address contains this `text`"},
			&cli.BoolFlag{Name: "owners", Usage: "only server owners"},
			&cli.BoolFlag{Name: "banned", Usage: "only banned users"},
			jsonFlag(),
		}}, listUsers),
		withUser("make-owner", "make a user a server owner, with every permission", setRole,
			&cli.BoolFlag{Name: "undo", Usage: "make an owner a regular user again"}, jsonFlag()),
		withUser("ban", "ban a user and log them out", ban, yesFlag(), jsonFlag()),
		withUser("unban", "unban a user", unban, jsonFlag()),
		withUser("delete", "delete a user; their messages stay, with no name attached", deleteUser, yesFlag()),
		withUser("reset-password", "create a password reset link for a user, and log them out", resetPassword,
			&cli.BoolFlag{Name: "set", Usage: "ask for the new password on this terminal instead"}, jsonFlag()),
		withUser("rescue", "remove all ways into a stolen or locked account, and create a reset link", rescue, yesFlag(), jsonFlag()),
		withUser("sessions", "list a user's sessions", sessions,
			&cli.BoolFlag{Name: "end", Usage: "log out all of their sessions"}, yesFlag(), jsonFlag()),
	}
}

// userAction carries out a command for one user.
type userAction func(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error

// onUser returns the action of a command whose only argument is a username or user id. The action connects to the
// server, looks the user up and calls run.
func onUser(run userAction) Action {
	return func(ctx context.Context, h *Host, command *cli.Command) error {
		if command.Args().Len() != 1 {
			return fmt.Errorf("name one user, by username or id, %w", ErrUsage)
		}
		c, stopTemporaryServer, err := h.connectOrStart(ctx)
		if err != nil {
			return err
		}
		defer stopTemporaryServer()
		u, err := findUser(ctx, c, command.Args().First())
		if err != nil {
			return err
		}
		c.reason = command.String("reason")
		return run(ctx, c, u, command)
	}
}

// findUser finds a user by id, or by username ignoring case.
func findUser(ctx context.Context, c *client, nameOrID string) (u protocol.AdminUser, err error) {
	var userID protocol.UserID
	if id, parseErr := protocol.ParseID[protocol.UserID](nameOrID); parseErr == nil {
		userID = id
	} else {
		request := protocol.GetUserByName{Name: strings.ToLower(nameOrID)}
		named, err := call(ctx, c, protocol.UserByName, request)
		if isNotFound(err) {
			return u, fmt.Errorf("there is no user %s: rookery user list shows all", nameOrID)
		} else if err != nil {
			return u, err
		}
		userID = named.ID
	}
	u, err = call(ctx, c, protocol.UserAdminGet, protocol.GetAccount{ID: userID})
	if isNotFound(err) {
		err = fmt.Errorf("there is no user with the id %s: rookery user list shows all", nameOrID)
	}
	return u, err
}

// listUsers implements "rookery user list".
func listUsers(ctx context.Context, h *Host, command *cli.Command) error {
	c, stopTemporaryServer, err := h.connectOrStart(ctx)
	if err != nil {
		return err
	}
	defer stopTemporaryServer()
	request := protocol.ListAccounts{Limit: new(100), Search: command.String("search")} // 100 users a page
	if command.Bool("owners") {
		request.Role = protocol.RoleOwner
	}
	if command.Bool("banned") {
		request.Banned = "true" // a query parameter, hence a string
	}
	users := []protocol.AdminUser{}
	for {
		page, err := call(ctx, c, protocol.UserAdminList, request)
		if err != nil {
			return err
		}
		users = append(users, page.Users...)
		if page.ContinuationToken == nil {
			return printResult(command, users, func(out io.Writer) { writeUsers(out, users) })
		}
		request.ContinuationToken = page.ContinuationToken.String()
	}
}

func writeUsers(out io.Writer, users []protocol.AdminUser) {
	rows := []string{"USERNAME\tNAME\tSTATE\tCREATED\tSTORED\tID"}
	for i := range users {
		u := &users[i]
		name := "-"
		if u.DisplayName != nil {
			name = *u.DisplayName
		}
		megabytes := u.StorageUsedBytes >> 20
		rows = append(rows, fmt.Sprintf("%s\t%s\t%s\t%s\t%d MB\t%s", u.Username, name, stateOf(u), localDay(u.CreatedAt),
			megabytes, u.ID))
	}
	writeTable(out, rows)
}

func stateOf(u *protocol.AdminUser) string {
	switch {
	case u.Banned:
		return "banned"
	case u.Role == protocol.RoleOwner:
		return "owner"
	default:
		return "user"
	}
}

// localDay and localMinute format a time in the local time zone.
func localDay(t protocol.Instant) string { return t.Time().Local().Format("2006-01-02") }

func localMinute(t protocol.Instant) string { return t.Time().Local().Format("2006-01-02 15:04") }

// setRole implements "rookery user make-owner".
func setRole(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	role, text := protocol.RoleOwner, " is now a server owner."
	if command.Bool("undo") {
		role, text = protocol.RoleUser, " is now a regular user."
	}
	changed, err := call(ctx, c, protocol.UserRole, protocol.SetUserRole{ID: u.ID, Role: role})
	if err != nil {
		return err
	}
	return printResult(command, changed, func(out io.Writer) { fmt.Fprintln(out, u.Username+text) })
}

// refuseOwnerOrConfirm fails if u is an owner, because owners cannot be banned or deleted. For any other user, it asks
// for confirmation.
func refuseOwnerOrConfirm(command *cli.Command, u *protocol.AdminUser, question string) error {
	if u.Role == protocol.RoleOwner {
		return fmt.Errorf("%[1]s is a server owner: first run rookery user make-owner --undo %[1]s", u.Username)
	}
	return confirm(command, question)
}

func ban(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if err := refuseOwnerOrConfirm(command, &u, "Ban "+u.Username+" and log them out?"); err != nil {
		return err
	}
	request := protocol.SetUserBan{ID: u.ID, Banned: true}
	return setBan(ctx, c, command, request, u.Username+" is banned and logged out.")
}

func unban(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if !u.Banned { // the server would refuse this for the owner as whom commands act
		return printResult(command, u, func(out io.Writer) { fmt.Fprintln(out, u.Username+" is not banned.") })
	}
	return setBan(ctx, c, command, protocol.SetUserBan{ID: u.ID, Banned: false}, u.Username+" is no longer banned.")
}

// setBan bans or unbans a user. It then prints successText, or the changed user if --json is set.
func setBan(ctx context.Context, c *client, command *cli.Command, request protocol.SetUserBan, successText string) error {
	changed, err := call(ctx, c, protocol.UserBan, request)
	if err != nil {
		return err
	}
	return printResult(command, changed, func(out io.Writer) { fmt.Fprintln(out, successText) })
}

func deleteUser(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if err := refuseOwnerOrConfirm(command, &u, "Delete "+u.Username+"?"); err != nil {
		return err
	}
	if _, err := call(ctx, c, protocol.UserDelete, protocol.DeleteUser{ID: u.ID}); err != nil {
		return err
	}
	fmt.Fprintf(command.Root().Writer, "%s is deleted. The server removes the name from old messages in the background.\n",
		u.Username)
	return nil
}

// passwordReset is what reset-password prints as JSON.
type passwordReset struct {
	Username  string            `json:"username"`
	URL       string            `json:"url,omitempty"`       // of the page that asks for the new password
	ExpiresAt *protocol.Instant `json:"expiresAt,omitempty"` // of the link
}

// resetPassword prints a link with which the user can set a new password. With --set, it sets the password itself.
func resetPassword(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if command.Bool("set") {
		return askAndSetPassword(ctx, c, u, command)
	}
	link, err := call(ctx, c, protocol.AccountResetLink, protocol.MakeResetLink{ID: u.ID})
	if err != nil {
		return err
	}
	// End the user's logins now. Setting the new password ends them too, but the user may open the link much later.
	if _, err := call(ctx, c, protocol.SessionRevokeAll, protocol.RevokeUserSessions{ID: u.ID}); err != nil {
		return errors.Join(fmt.Errorf("%s's existing sessions are still logged in", u.Username), err)
	}
	return c.printResetLink(command, u, link)
}

func (c *client) printResetLink(command *cli.Command, u protocol.AdminUser, link protocol.ResetLink) error {
	result := passwordReset{Username: u.Username, URL: link.URL, ExpiresAt: &link.ExpiresAt}
	return printResult(command, result, func(out io.Writer) {
		fmt.Fprintf(out, "%s\n\nAnyone who opens this link can set a new password for %s. It works once and expires %s.\n"+
			"All their sessions have been logged out.\n",
			link.URL, u.Username, localMinute(link.ExpiresAt))
		c.warnIfLocalURL(out)
	})
}

// rescue gets a user in who has lost every way to log in, and keeps out anyone who has stolen one. An owner's password also works
// if the server allows only SSO.
func rescue(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if c.Revision < 10 {
		return errors.New("the running server is older than this command, and would leave the password working: restart it first")
	}
	const removed = "password, second factors, email address, linked accounts and bot tokens"
	if err := confirm(command, "Remove "+u.Username+"'s "+removed+", and log them out?"); err != nil {
		return err
	}
	// For the command line, this operation removes all of those.
	if _, err := call(ctx, c, protocol.AccountRemoveFactors, protocol.RemoveUserFactors{ID: u.ID}); err != nil {
		return err
	}
	link, err := call(ctx, c, protocol.AccountResetLink, protocol.MakeResetLink{ID: u.ID})
	if hasReason(err, protocol.ReasonSSORequired) {
		return printResult(command, passwordReset{Username: u.Username}, func(out io.Writer) {
			fmt.Fprintf(out, "%s must use single sign-on, so their linked accounts still work, now without a second factor.\n", u.Username)
		})
	}
	if err != nil {
		return errors.Join(fmt.Errorf("%s can't log in until you run rookery user reset-password", u.Username), err)
	}
	if !command.Bool("json") {
		fmt.Fprintf(command.Root().Writer, "Removed %s's %s.\n\n", u.Username, removed)
	}
	return c.printResetLink(command, u, link)
}

// askAndSetPassword asks for the user's new password on the terminal, and sets it.
func askAndSetPassword(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	password, err := askPassword(u.Username)
	if err == nil {
		err = protocol.CheckNewPassword(password, u.Username)
	}
	if err != nil {
		return err
	}
	// The server accepts a new password only together with the token of a reset link.
	link, err := call(ctx, c, protocol.AccountResetLink, protocol.MakeResetLink{ID: u.ID})
	if err != nil {
		return err
	}
	request := protocol.ResetPassword{Token: link.Token, NewPassword: password}
	if _, err := call(ctx, c, protocol.AccountReset, request); err != nil {
		return err
	}
	return printResult(command, passwordReset{Username: u.Username}, func(out io.Writer) {
		fmt.Fprintf(out, "%s has a new password. All their sessions have been logged out.\n", u.Username)
	})
}

// warnIfLocalURL prints a warning if the server has no public URL: its links might not work on other machines.
func (c *client) warnIfLocalURL(out io.Writer) {
	if c.Settings.PublicURL == "" {
		fmt.Fprintln(out, "The link uses this machine's address because --public-url is not set.")
	}
}

// sessions implements "rookery user sessions". It lists the user's logins, or ends them all if --end is set.
func sessions(ctx context.Context, c *client, u protocol.AdminUser, command *cli.Command) error {
	if command.Bool("end") {
		if err := confirm(command, "Log out all sessions of "+u.Username+"?"); err != nil {
			return err
		}
		ended, err := call(ctx, c, protocol.SessionRevokeAll, protocol.RevokeUserSessions{ID: u.ID})
		if err != nil {
			return err
		}
		return printResult(command, ended, func(out io.Writer) {
			fmt.Fprintf(out, "Logged out %s of %s.\n", pluralize(ended.RevokedCount, "session"), u.Username)
		})
	}
	list, err := call(ctx, c, protocol.SessionListOf, protocol.ListUserSessions{ID: u.ID})
	if err != nil {
		return err
	}
	return printResult(command, list, func(out io.Writer) {
		rows := []string{"DEVICE\tADDRESS\tSINCE\tLAST USED"}
		for i := range list {
			address := "-"
			if list[i].IPAddress != nil {
				address = *list[i].IPAddress
			}
			rows = append(rows, fmt.Sprintf("%s\t%s\t%s\t%s", list[i].DeviceName, address, localMinute(list[i].CreatedAt),
				localMinute(list[i].LastUsedAt)))
		}
		writeTable(out, rows)
	})
}
