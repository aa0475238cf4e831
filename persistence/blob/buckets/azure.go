package buckets

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strconv"
	"strings"

	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	cloudblob "gocloud.dev/blob"
	"gocloud.dev/blob/azureblob"

	"github.com/rookery-chat/rookery/persistence/blob"
)

func init() { blob.Openers.RegisterBucket(azureblob.Scheme, azureOpener{}) }

// azureOpener accepts any domain and protocol, as for Azure Stack or an emulator in another container. The driver allows only
// Microsoft's clouds and loopback addresses, to guard against untrusted URLs. Ours come from the operator.
type azureOpener struct{}

func (azureOpener) OpenBucketURL(ctx context.Context, address *url.URL) (*cloudblob.Bucket, error) {
	defaults, query := azureblob.NewDefaultServiceURLOptions(), address.Query()
	service, rest := azureService(defaults, query), *address
	if own := azureService(defaults, nil); defaults.SASToken != "" && !strings.EqualFold(own.Scheme+own.Host, service.Scheme+service.Host) {
		return nil, errors.New("the URL names another endpoint than the one that AZURE_STORAGE_SAS_TOKEN is for")
	}
	query.Del("domain")
	query.Del("protocol")
	query.Del("localemu")
	rest.RawQuery = query.Encode()
	opener := azureblob.URLOpener{
		ServiceURLOptions: azureblob.ServiceURLOptions{AccountName: defaults.AccountName},
		MakeClient: func(_ azureblob.ServiceURL, name azureblob.ContainerName) (*container.Client, error) {
			return azureblob.NewDefaultClient(azureblob.ServiceURL(service.String()), name)
		},
	}
	return opener.OpenBucketURL(ctx, &rest)
}

func azureService(defaults *azureblob.ServiceURLOptions, query url.Values) *url.URL {
	isSet := func(name string, byDefault bool) bool {
		value, err := strconv.ParseBool(query.Get(name))
		return value || err != nil && byDefault
	}
	account := cmp.Or(query.Get("storage_account"), defaults.AccountName)
	service := &url.URL{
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
	return service
}
