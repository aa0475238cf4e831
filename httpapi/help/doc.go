// Package help serves the manual at /help, beginning with the member's guide. It has all pages, so that the links of the
// guides work on a server without access to the internet.
package help
