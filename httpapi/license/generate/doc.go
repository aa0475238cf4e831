// Generate writes httpapi/license/notices.txt. Run it with `make notices` from the root of the repository.
//
// The file has the license texts of three kinds of components:
//
//   - The Go modules that the server or its media server links on any platform without build tags, which includes those of
//     every other build. Their texts are the license and notice files in the folders of linked packages and above them.
//   - The npm packages that the web client depends on, except those for development.
//   - What no package manager knows: data, and libraries that a package has compiled in. Each has a file in the folder
//     texts, with the component's name in the first line. If that name ends with NAME@VERSION, the file applies to that npm
//     package, which then needs no license file of its own. Generate fails after an update of the package, so that somebody
//     checks the text again.
package main
