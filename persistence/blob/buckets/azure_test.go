package buckets

import (
	"net/url"
	"testing"

	"gocloud.dev/blob/azureblob"

	"github.com/rookery-chat/rookery/persistence/blob"
)

func TestAzureService(t *testing.T) {
	for query, want := range map[string]string{
		"":                      "https://a.blob.core.windows.net?sig=s",
		"storage_account=b":     "https://b.blob.core.windows.net?sig=s",
		"domain=stack.test":     "https://a.stack.test?sig=s",
		"domain=cdn.test&cdn=1": "https://cdn.test?sig=s",
		"domain=localhost:1":    "https://localhost:1/a?sig=s",
		"domain=azurite:1&protocol=http&localemu=true": "http://azurite:1/a?sig=s",
	} {
		values, _ := url.ParseQuery(query)
		if got := azureService(&azureblob.ServiceURLOptions{AccountName: "a", SASToken: "sig=s"}, values); got.String() != want {
			t.Errorf("%q: got %s, want %s", query, got, want)
		}
	}
}

func TestSASTokenStaysWithItsEndpoint(t *testing.T) {
	t.Setenv("AZURE_STORAGE_ACCOUNT", "a")
	t.Setenv("AZURE_STORAGE_DOMAIN", "127.0.0.1:1")
	t.Setenv("AZURE_STORAGE_SAS_TOKEN", "sig=s")
	for query, opens := range map[string]bool{"prefix=old/": true, "domain=127.0.0.1:2": false, "protocol=http": false, "x=1": false} {
		if _, err := blob.Openers.OpenBucket(t.Context(), "azblob://rookery?"+query); (err == nil) != opens {
			t.Errorf("%q: %v", query, err)
		}
	}
}
