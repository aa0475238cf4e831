package picture

import (
	"bytes"
	"image"
	"image/png"
	"runtime"
	"testing"
)

// It isn't parallel, because it measures the heap of the process.
func TestScaleReleasesMemory(t *testing.T) {
	var file bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestSpeed}
	if err := encoder.Encode(&file, image.NewNRGBA(image.Rect(0, 0, 4200, 4200))); err != nil {
		t.Fatal(err)
	}
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	if scaled, err := Scale(bytes.NewReader(file.Bytes()), 320); err != nil || scaled == nil {
		t.Fatalf("the picture was not scaled: %v", err)
	}
	runtime.ReadMemStats(&after)
	if after.HeapAlloc > before.HeapAlloc+minReleasedMemory/2 {
		t.Errorf("the heap grew from %d to %d bytes", before.HeapAlloc, after.HeapAlloc)
	}
}
