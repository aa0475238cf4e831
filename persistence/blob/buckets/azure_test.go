package buckets

import (
	"net/url"
	"testing"

	"gocloud.dev/blob/azureblob"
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
		if got := azureService(&azureblob.ServiceURLOptions{AccountName: "a", SASToken: "sig=s"}, values); got != want {
			t.Errorf("%q: got %s, want %s", query, got, want)
		}
	}
}
