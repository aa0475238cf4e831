//go:build linux

package main

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/rookery-chat/rookery/deploy/dev/testenv"
)

func TestCall(t *testing.T) {
	testenv.Part(t, "packages")
	s := &setup{
		binary: testenv.Server(t), results: &resultTable{},
		call: callOptions{listeners: []int{2}, duration: time.Second},
	}
	t.Cleanup(func() { _ = os.RemoveAll(s.dataDir) })
	if err := catch(func() {
		s.createWith(t.Context(), func(ctx context.Context) {
			db := s.connectDatabase(ctx)
			defer db.Close(ctx)
			s.insertMembers(ctx, db, speakers+2)
		})
		calls(t.Context(), s)
	}); err != nil {
		t.Fatal(err)
	}
	value := func(name string) float64 { return s.results.find("2 listeners: " + name).value }
	if delivered := value("packets delivered, %"); delivered <= 0 || delivered > 100 {
		t.Errorf("%v%% of the packets were delivered", delivered)
	}
	if in, out := value("incoming Mbit/s"), value("outgoing Mbit/s"); in <= 0 || out <= in {
		t.Errorf("%v Mbit/s in and %v out, although each packet has four receivers", in, out)
	}
	if value("media server CPU, % of a core") <= 0 || value("media server memory, MiB") <= 0 {
		t.Errorf("the media server cost nothing: %+v", *s.results)
	}
}
