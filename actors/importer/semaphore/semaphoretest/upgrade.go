package semaphoretest

import _ "embed" // for the SQL file

// Upgrade is a script that gives a Database the schema of version 0.19. It adds no rows.
//
//go:embed upgrade.sql
var Upgrade string
