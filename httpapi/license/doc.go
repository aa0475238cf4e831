// Package license has the license texts of everything that the server contains, which those licenses require each copy to
// include. The server sends them at /notices.txt, and the tarball, the Debian package and the image have the same file.
//
// `make notices` writes the file; see the folder generate. It is committed, so that `go install` includes it too.
package license
