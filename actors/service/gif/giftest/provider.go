// Package giftest is a GIF provider for tests. It follows the description of version 2 of Tenor's API, which KLIPY
// offers too. Nobody has compared it with a live provider.
package giftest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"net/http"
	"net/http/httptest"
	"strconv"
	"testing"
)

const (
	// Key is the only API key that the provider accepts.
	Key = "secret-gif-key"
	// Total is the number of GIFs that every search finds, except one for "nothing".
	Total = 30
)

// Start starts a provider, and returns the URL of its API. The title of a GIF is its search text and its number: "cat 0".
func Start(t testing.TB) string {
	mux := http.NewServeMux()
	mux.HandleFunc("/v2/search", serveSearch)
	mux.HandleFunc("/v2/featured", serveSearch)
	mux.HandleFunc("/media/{number}/{width}/a.gif", func(w http.ResponseWriter, r *http.Request) {
		number, _ := strconv.Atoi(r.PathValue("number"))
		width, _ := strconv.Atoi(r.PathValue("width"))
		fill := color.RGBA{R: uint8(60 + 47*number), G: uint8(150 + 23*number), B: 190, A: 255}
		w.Header().Set("Content-Type", "image/gif")
		_ = gif.Encode(w, image.NewPaletted(image.Rect(0, 0, width, width*3/4), color.Palette{fill}), nil)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL + "/v2"
}

func serveSearch(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	if query.Get("key") != Key || query.Has("q") != (r.URL.Path == "/v2/search") {
		http.Error(w, "Invalid request "+r.URL.String(), http.StatusBadRequest)
		return
	}
	first, _ := strconv.Atoi(query.Get("pos"))
	limit, _ := strconv.Atoi(query.Get("limit"))
	end, next := min(first+cmp.Or(limit, 20), Total), ""
	if query.Get("q") == "nothing" {
		end = 0
	} else if end < Total {
		next = strconv.Itoa(end)
	}
	results := []any{}
	for n := first; n < end; n++ {
		format := func(width int) any {
			address := fmt.Sprintf("http://%s/media/%d/%d/a.gif", r.Host, n, width)
			return map[string]any{"url": address, "dims": []int{width, width * 3 / 4}, "duration": 0, "size": 1000}
		}
		results = append(results, map[string]any{
			"id": strconv.Itoa(n), "title": "", "content_description": fmt.Sprint(cmp.Or(query.Get("q"), "featured"), " ", n),
			"media_formats": map[string]any{"gif": format(320), "tinygif": format(120)},
		})
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"results": results, "next": next})
}
