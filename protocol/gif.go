package protocol

// Limits of the GIF search.
const (
	MaxGIFsPerPage = 50
	MaxGIFQuery    = 100 // characters
)

// SearchGIFs returns a page of the GIFs that the provider finds for a text. It fails with 503 unless PublicSettings.GIFSearchEnabled
// is true.
type SearchGIFs struct {
	Query    string `query:"q" json:"q"`
	Limit    int    `query:"limit" json:"limit" rule:"queryInt=20"`
	Position string `query:"pos" json:"pos"` // "next" of the previous page
}

// ListFeaturedGIFs returns a page of the GIFs that are popular at the provider. It fails with 503 unless
// PublicSettings.GIFSearchEnabled is true.
type ListFeaturedGIFs struct {
	Limit    int    `query:"limit" json:"limit" rule:"queryInt=20"`
	Position string `query:"pos" json:"pos"` // "next" of the previous page
}

// GIF is a result of the GIF search. To send it, send a message whose text is its URL.
type GIF struct {
	ID         string `json:"id"`
	Title      string `json:"title"`
	URL        string `json:"url"`        // at the provider
	PreviewURL string `json:"previewUrl"` // of a small version, on this server; works for at least an hour, without a login
	Width      int    `json:"width"`
	Height     int    `json:"height"`
}

// GIFPage is a page of GIFs.
type GIFPage struct {
	Results  []GIF  `json:"results"`
	Next     string `json:"next,omitempty"` // absent on the last page
	Provider string `json:"provider"`       // the name that clients show with the results
}

// Operations of the GIF search. They answer 503 unless PublicSettings.GIFSearchEnabled is true.
var (
	GIFSearch = Define[SearchGIFs, GIFPage](Operation{
		Name: "gif.search", Method: "GET", Path: "/api/gifs/search", Rate: RateGIFSearch, Home: KindEdge,
	})
	GIFFeatured = Define[ListFeaturedGIFs, GIFPage](Operation{
		Name: "gif.featured", Method: "GET", Path: "/api/gifs/featured", Rate: RateGIFSearch, Home: KindEdge,
	})
)
