package webhook

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/rookery-chat/rookery/protocol"
	"github.com/rookery-chat/rookery/protocol/discord"
	"github.com/rookery-chat/rookery/protocol/markdown"
)

const (
	maxCommits    = 10  // listed of a push
	maxCommitLine = 100 // characters
	maxGitHubText = 500 // characters of an issue, a comment or a release
)

// Colors of GitHub's events.
const (
	neutral discord.Color = 0x59636e
	green   discord.Color = 0x1f883d
	purple  discord.Color = 0x8250df
	red     discord.Color = 0xcf222e
)

// IsSignedByGitHub reports whether signature, the header X-Hub-Signature-256, is that of the body with this secret.
func IsSignedByGitHub(body []byte, signature, secret string) bool {
	mac := hmac.New(sha256.New, []byte(secret))
	mac.Write(body)
	return hmac.Equal([]byte(signature), []byte("sha256="+hex.EncodeToString(mac.Sum(nil))))
}

// gitHubEvent has the fields of all events that are shown.
type gitHubEvent struct {
	Action       string     `json:"action"`
	Sender       gitHubItem `json:"sender"`
	Repository   gitHubItem `json:"repository"`
	Organization gitHubItem `json:"organization"`

	Ref     string `json:"ref"`
	RefType string `json:"ref_type"`
	Compare string `json:"compare"`
	Forced  bool   `json:"forced"`
	Commits []struct {
		ID      string `json:"id"`
		Message string `json:"message"`
		URL     string `json:"url"`
		Author  struct {
			Name string `json:"name"`
		} `json:"author"`
	} `json:"commits"`

	Issue       gitHubItem `json:"issue"`
	PullRequest gitHubItem `json:"pull_request"`
	Discussion  gitHubItem `json:"discussion"`
	Comment     gitHubItem `json:"comment"`
	Review      gitHubItem `json:"review"`
	Release     gitHubItem `json:"release"`
	Fork        gitHubItem `json:"forkee"`
	Member      gitHubItem `json:"member"`
	CheckRun    gitHubItem `json:"check_run"`
	CheckSuite  gitHubItem `json:"check_suite"`
}

// gitHubItem is a user, a repository, an issue or any other thing in an event.
type gitHubItem struct {
	URL      string `json:"html_url"`
	Login    string `json:"login"`
	FullName string `json:"full_name"`
	Name     string `json:"name"`
	Number   int    `json:"number"`
	Title    string `json:"title"`
	Body     string `json:"body"`

	Merged      bool      `json:"merged"`
	State       string    `json:"state"`
	PullRequest *struct{} `json:"pull_request"` // set if an issue is a pull request
	Tag         string    `json:"tag_name"`
	CommitID    string    `json:"commit_id"`
	Conclusion  string    `json:"conclusion"`
	Branch      string    `json:"head_branch"`
	Commit      string    `json:"head_sha"`
}

// GitHub turns one of GitHub's events into a message. name is the header X-GitHub-Event. It returns nil for the events and
// actions that aren't shown. Errors are as for Slack.
func GitHub(name string, payload []byte) (*discord.WebhookMessageRequest, error) {
	var e gitHubEvent
	if err := decode(payload, &e); err != nil {
		return nil, err
	}
	embed := e.describe(name)
	if embed.Title == "" {
		return nil, nil
	}
	if place := cmp.Or(e.Repository.FullName, e.Organization.Login); place != "" {
		embed.Title = "[" + place + "] " + embed.Title
	}
	embed.URL = cmp.Or(embed.URL, e.Repository.URL)
	embed.Color = cmp.Or(embed.Color, neutral)
	embed.Author = discord.EmbedAuthor{Name: e.Sender.Login, URL: e.Sender.URL}
	req := &discord.WebhookMessageRequest{}
	req.Embeds = discord.Some([]discord.Embed{embed}) // strangers write these texts, and embeds notify nobody
	return req, nil
}

// describe returns an embed without a title if the event isn't shown.
func (e *gitHubEvent) describe(name string) discord.Embed {
	switch name + "." + e.Action {
	case "ping.":
		return discord.Embed{Title: "Connected to GitHub"}
	case "push.":
		return e.describePush()
	case "create.":
		return discord.Embed{Title: "New " + e.RefType + ": " + e.Ref}
	case "delete.":
		return discord.Embed{Title: "Deleted " + e.RefType + ": " + e.Ref}
	case "fork.":
		return discord.Embed{Title: "Forked to " + e.Fork.FullName, URL: e.Fork.URL}
	case "public.":
		return discord.Embed{Title: "The repository is now public"}
	case "watch.started":
		return discord.Embed{Title: "New star"}
	case "member.added":
		return discord.Embed{Title: "New collaborator: " + e.Member.Login, URL: e.Member.URL}
	case "issues.opened", "issues.reopened", "issues.closed":
		return describeChange("Issue", e.Action, e.Issue)
	case "pull_request.opened", "pull_request.reopened", "pull_request.closed", "pull_request.ready_for_review":
		return describeChange("Pull request", e.Action, e.PullRequest)
	case "discussion.created":
		return describeChange("Discussion", "opened", e.Discussion)
	case "issue_comment.created":
		if e.Issue.PullRequest != nil {
			return e.Comment.shown("New comment on pull request " + e.Issue.label())
		}
		return e.Comment.shown("New comment on issue " + e.Issue.label())
	case "pull_request_review_comment.created":
		return e.Comment.shown("New review comment on pull request " + e.PullRequest.label())
	case "discussion_comment.created":
		return e.Comment.shown("New comment on discussion " + e.Discussion.label())
	case "commit_comment.created":
		return e.Comment.shown("New comment on commit " + shortHash(e.Comment.CommitID))
	case "pull_request_review.submitted":
		return e.describeReview()
	case "release.published":
		return e.Release.shown("New release: " + cmp.Or(e.Release.Name, e.Release.Tag))
	case "check_run.completed":
		return describeCheck("Check "+e.CheckRun.Name, e.CheckRun, e.CheckRun.URL)
	case "check_suite.completed":
		return describeCheck("Checks on "+cmp.Or(e.CheckSuite.Branch, shortHash(e.CheckSuite.Commit)), e.CheckSuite,
			e.Repository.URL+"/commit/"+e.CheckSuite.Commit+"/checks")
	}
	return discord.Embed{}
}

func (e *gitHubEvent) describePush() discord.Embed {
	branch, isBranch := strings.CutPrefix(e.Ref, "refs/heads/")
	if !isBranch || (len(e.Commits) == 0 && !e.Forced) { // the events create and delete report these
		return discord.Embed{}
	}
	var lines []string
	for _, c := range e.Commits[:min(len(e.Commits), maxCommits)] {
		subject, _, _ := strings.Cut(c.Message, "\n")
		text := protocol.Shorten(strings.TrimSpace(subject), maxCommitLine) + " – " + c.Author.Name
		lines = append(lines, fmt.Sprintf("[`%s`](%s) %s", shortHash(c.ID), c.URL, markdown.Escape(text)))
	}
	if more := len(e.Commits) - maxCommits; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	embed := discord.Embed{Title: fmt.Sprintf("%d new commits on %s", len(e.Commits), branch), URL: e.Compare, Description: strings.Join(lines, "\n")}
	switch {
	case e.Forced:
		embed.Title, embed.Color = "Force push to "+branch, red
	case len(e.Commits) == 1:
		embed.Title = "1 new commit on " + branch
	}
	return embed
}

func describeChange(kind, action string, item gitHubItem) discord.Embed {
	color := green
	switch {
	case action == "closed" && item.Merged:
		action, color = "merged", purple
	case action == "closed":
		color = neutral
	}
	if action != "opened" {
		item.Body = ""
	}
	embed := item.shown(kind + " " + strings.ReplaceAll(action, "_", " ") + ": " + item.label())
	embed.Color = color
	return embed
}

func (e *gitHubEvent) describeReview() discord.Embed {
	verdict, color := "Review of", neutral
	switch strings.ToLower(e.Review.State) {
	case "approved":
		verdict, color = "Approved", green
	case "changes_requested":
		verdict, color = "Changes requested in", red
	default:
		if e.Review.Body == "" { // GitHub wraps each single review comment in such a review
			return discord.Embed{}
		}
	}
	embed := e.Review.shown(verdict + " pull request " + e.PullRequest.label())
	embed.Color = color
	return embed
}

// describeCheck shows only failures, because each commit has many checks.
func describeCheck(name string, check gitHubItem, url string) discord.Embed {
	if !slices.Contains([]string{"failure", "timed_out", "startup_failure", "action_required"}, check.Conclusion) {
		return discord.Embed{}
	}
	return discord.Embed{Title: name + ": " + strings.ReplaceAll(check.Conclusion, "_", " "), URL: url, Color: red}
}

func (i gitHubItem) label() string { return fmt.Sprintf("#%d %s", i.Number, i.Title) }

func (i gitHubItem) shown(title string) discord.Embed {
	body := strings.TrimSpace(strings.ReplaceAll(i.Body, "\r\n", "\n"))
	return discord.Embed{Title: title, URL: i.URL, Description: protocol.Shorten(body, maxGitHubText)}
}

func shortHash(id string) string { return fmt.Sprintf("%.7s", id) }
