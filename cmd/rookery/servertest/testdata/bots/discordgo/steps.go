package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"

	d "github.com/bwmarrin/discordgo"
)

var (
	s       *d.Session
	answers = bufio.NewScanner(os.Stdin)
)

// setUp carries out lines such as `discordgo.EndpointAPI = "…"`.
func setUp(lines string) {
	endpoints := map[string]*string{
		"API": &d.EndpointAPI, "Guilds": &d.EndpointGuilds, "Channels": &d.EndpointChannels, "Users": &d.EndpointUsers,
		"Gateway": &d.EndpointGateway, "GatewayBot": &d.EndpointGatewayBot,
		"Webhooks": &d.EndpointWebhooks, "Applications": &d.EndpointApplications,
		"CDN": &d.EndpointCDN, "CDNAvatars": &d.EndpointCDNAvatars, "CDNIcons": &d.EndpointCDNIcons,
	}
	for line := range strings.Lines(lines) {
		var name, address string
		get(fmt.Sscanf(line, "discordgo.Endpoint%s = %q", &name, &address))
		*endpoints[name] = address
		delete(endpoints, name)
	}
	expect(len(endpoints) == 0, lines != "")
	// The library only logs an event that it can't decode.
	d.Logger = func(_, _ int, format string, args ...any) { log.Fatalf(format, args...) }
}

// member returns a function that has the test do something as a person, and waits until it is done.
func member(request string) func() {
	return func() {
		fmt.Println(request)
		answers.Scan()
	}
}

// eventOf returns the first matching event that arrives once act has begun.
func eventOf[E any](act func(), matches func(*E) bool) *E {
	found := make(chan *E, 1)
	remove := s.AddHandler(func(_ *d.Session, event any) {
		if e, isWanted := event.(*E); isWanted && len(found) == 0 && (matches == nil || matches(e)) {
			found <- e
		}
	})
	defer remove()
	act()
	log.Printf("waiting for %T", *new(E))
	return <-found
}

func download(url string) string {
	response := get(http.Get(url))
	defer response.Body.Close()
	expect(response.Status+" "+url, "200 OK "+url)
	return string(get(io.ReadAll(response.Body)))
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func get[T any](value T, err error) T {
	must(err)
	return value
}

func expect[T comparable](got, want T) {
	if got != want {
		panic(fmt.Sprintf("got %v, want %v", got, want))
	}
}

func ref[T any](value T) *T { return &value }
