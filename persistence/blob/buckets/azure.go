package buckets

import (
	"cmp"
	"context"
	"net/url"
	"strconv"
	"strings"

	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	cloudblob "gocloud.dev/blob"
	"gocloud.dev/blob/azureblob"

	"github.com/rookery-chat/rookery/persistence/blob"
)

func init() { blob.Openers[azureblob.Scheme] = openAzure }

// openAzure accepts any domain and protocol, as for Azure Stack or an emulator in another container. The driver allows only
// Microsoft's clouds and loopback addresses, to guard against untrusted URLs. Ours come from the operator.
func openAzure(ctx context.Context, address *url.URL) (*cloudblob.Bucket, error) {
	defaults, query := azureblob.NewDefaultServiceURLOptions(), address.Query()
	service, rest := azureService(defaults, query), *address
	query.Del("domain")
	query.Del("protocol")
	query.Del("localemu")
	rest.RawQuery = query.Encode()
	opener := azureblob.URLOpener{
		ServiceURLOptions: azureblob.ServiceURLOptions{AccountName: defaults.AccountName},
		MakeClient: func(_ azureblob.ServiceURL, name azureblob.ContainerName) (*container.Client, error) {
			return azureblob.NewDefaultClient(azureblob.ServiceURL(service), name)
		},
	}
	return opener.OpenBucketURL(ctx, &rest)
}

func azureService(defaults *azureblob.ServiceURLOptions, query url.Values) string {
	isSet := func(name string, byDefault bool) bool {
		value, err := strconv.ParseBool(query.Get(name))
		return value || err != nil && byDefault
	}
	account := cmp.Or(query.Get("storage_account"), defaults.AccountName)
	service := url.URL{
		Scheme:   cmp.Or(query.Get("protocol"), defaults.Protocol, "https"),
		Host:     cmp.Or(query.Get("domain"), defaults.StorageDomain, "blob.core.windows.net"),
		RawQuery: defaults.SASToken,
	}
	isLoopback := strings.HasPrefix(service.Host, "127.0.0.1") || strings.HasPrefix(service.Host, "localhost")
	switch {
	case isLoopback || isSet("localemu", defaults.IsLocalEmulator):
		service.Path = account
	case !isSet("cdn", defaults.IsCDN):
		service.Host = account + "." + service.Host
	}
	return service.String()
}
