//go:build disable_grpc_modules

package buckets

import "os"

// This build lacks the name resolver for Direct Connectivity, but on Google Cloud's machines the storage client would still
// choose it for gs:// URLs with grpc=true or zonal=true, and fail. The variable makes the client use Google's public endpoint.
func init() {
	_ = os.Setenv("GOOGLE_CLOUD_DISABLE_DIRECT_PATH", "true") // fails only for an invalid name
}
