// Package buckets lets package blob store files in buckets of Amazon, Google, Microsoft and any S3-compatible
// service: the imported drivers register themselves in gocloud.dev/blob. It is a separate package because the drivers are
// larger than the rest of the server. Tests that do not import them build in half the time.
//
// Releases are built with the tag disable_grpc_modules, which leaves out about 130 packages. Google's client needs them only
// for Direct Connectivity, a shorter route for gs:// URLs with grpc=true or zonal=true on Google Cloud's own machines.
package buckets

import (
	_ "gocloud.dev/blob/gcsblob"
	_ "gocloud.dev/blob/s3blob"
)
