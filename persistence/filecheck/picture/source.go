package picture

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"io"
	"iter"
	"maps"
	"slices"
)

// source is what Scale must know about a file and the decoders don't report.
type source struct {
	decoderMemory int64  // bytes that the decoder allocates, at most
	profile       []byte // the ICC color profile; nil: none
	// colorChunks are whole PNG chunks that describe colors other than sRGB. A JPEG has no place for them.
	colorChunks   []byte
	hasVideoRange bool // black is 16 and white is 235
}

const (
	// maxProfile is the largest color profile in bytes. Those of cameras and screens have a few KiB.
	maxProfile = 1 << 20
	// maxScans limits the time for a JPEG, because each scan visits the whole image. Encoders write about ten.
	maxScans = 64
)

// inspect examines a file with a valid header. ok is false if the file should not be decoded.
func inspect(file []byte, h header) (s source, ok bool) {
	pixels := int64(h.width) * int64(h.height)
	switch h.format {
	case "jpeg":
		s, ok = inspectJPEG(file, h)
	case "png":
		s, ok = inspectPNG(file, pixels)
	case "webp":
		s, ok = inspectWebP(file, pixels), true
	case "bmp":
		s, ok = source{decoderMemory: 4 * pixels}, true
	}
	return s, ok && len(s.profile) <= maxProfile
}

// jpegSegments yields the marker and the body of each segment. It skips the coded data between them, as decoders do.
func jpegSegments(b []byte) iter.Seq2[byte, []byte] {
	return func(yield func(byte, []byte) bool) {
		for {
			skipped, markerFollows := codedDataLength(b)
			if !markerFollows || b[skipped+1] == markerEOI {
				return
			}
			marker := b[skipped+1]
			if b = b[skipped+2:]; marker == markerSOI {
				continue
			}
			if len(b) < sizeFieldLength {
				return
			}
			size := int(binary.BigEndian.Uint16(b))
			if size < sizeFieldLength || size > len(b) || !yield(marker, b[sizeFieldLength:size]) {
				return
			}
			b = b[size:]
		}
	}
}

func inspectJPEG(file []byte, h header) (s source, ok bool) {
	const frameHeaderSize, adobeTransform = 6, 11
	var components []byte // three bytes each: id, sampling factors, quantization table
	var isProgressive, isRGB bool
	scans, profileParts := 0, map[byte][]byte{}
	for marker, body := range jpegSegments(file) {
		switch {
		case marker >= markerSOF0 && marker <= markerSOF2 && components == nil && len(body) > frameHeaderSize:
			components, isProgressive = body[frameHeaderSize:], marker == markerSOF2
		case marker == markerSOS:
			scans++
		case marker == markerAPP14 && bytes.HasPrefix(body, adobeHeader) && len(body) > adobeTransform:
			isRGB = isRGB || body[adobeTransform] == 0
		case marker == markerAPP2 && bytes.HasPrefix(body, iccHeader) && len(body) > len(iccHeader)+2:
			part := body[len(iccHeader):] // its number, the count of parts, and the bytes
			profileParts[part[0]] = part[2:]
		}
	}
	if len(components) < 3 || scans > maxScans {
		return s, false
	}
	for _, number := range slices.Sorted(maps.Keys(profileParts)) {
		s.profile = append(s.profile, profileParts[number]...)
	}
	const largestBlock = 32 // the decoder rounds each side up to whole blocks
	pixels := int64(h.width+largestBlock) * int64(h.height+largestBlock)
	s.decoderMemory = jpegSamples(components, pixels)
	if isProgressive {
		s.decoderMemory *= 5 // a coefficient of four bytes for each sample
	}
	isCMYK := len(components) > 3*3
	if isRGB || components[0] == 'R' || isCMYK {
		s.decoderMemory += 4 * pixels // the decoder converts to a second image
	}
	// A profile for inks does not apply to the RGB that Scale writes, and without it the colors are far off.
	return s, !isCMYK || s.profile == nil
}

// jpegSamples returns how many bytes the components of a JPEG have together. Most photos have 1.5 for each pixel.
func jpegSamples(components []byte, pixels int64) int64 {
	sampling := func(i int) int64 { return max(1, int64(components[i+1]>>4)*int64(components[i+1]&0x0f)) }
	var sum int64
	for i := 0; i+1 < len(components); i += 3 {
		sum += sampling(i)
	}
	return pixels * sum / sampling(0) // the first component has the full resolution
}

// pngChunks yields the type and the content of each chunk before the pixels.
func pngChunks(b []byte) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		for b = b[len(pngSignature):]; len(b) >= pngChunkOverhead; {
			length, kind := int64(binary.BigEndian.Uint32(b)), string(b[4:8])
			if kind == "IDAT" || length > int64(len(b)-pngChunkOverhead) || !yield(kind, b[pngChunkHeader:][:length]) {
				return
			}
			b = b[pngChunkOverhead+length:]
		}
	}
}

// sRGBChunks has the contents with which PNG chunks describe sRGB (W3C PNG, third edition, 11.3.2).
var sRGBChunks = map[string][]byte{
	"cICP": {1, 13, 0, 1},
	"gAMA": bigEndian(45455),
	"cHRM": bigEndian(31270, 32900, 64000, 33000, 30000, 60000, 15000, 6000),
}

func bigEndian(numbers ...uint32) (b []byte) {
	for _, n := range numbers {
		b = binary.BigEndian.AppendUint32(b, n)
	}
	return b
}

func inspectPNG(file []byte, pixels int64) (s source, ok bool) {
	chunks := map[string][]byte{}
	for kind, content := range pngChunks(file) {
		if _, isRepeated := chunks[kind]; !isRepeated && pngKeptChunks[kind] {
			chunks[kind] = content
		}
	}
	const bitDepth, interlace = 8, 12
	head := chunks["IHDR"]
	if len(head) != pngHeaderSize {
		return s, false
	}
	s.decoderMemory = 4 * pixels
	if head[bitDepth] == 16 {
		s.decoderMemory *= 2
	}
	if head[interlace] != 0 {
		s.decoderMemory *= 2 // the passes are decoded separately and then merged
	}
	// Browsers use the first that exists of cICP, iCCP, sRGB, and gAMA with cHRM.
	var kinds []string
	switch {
	case chunks["cICP"] != nil:
		kinds = []string{"cICP"}
	case chunks["iCCP"] == nil && chunks["sRGB"] == nil:
		kinds = []string{"gAMA", "cHRM"}
	}
	isNotSRGB := func(kind string) bool { return chunks[kind] != nil && !bytes.Equal(chunks[kind], sRGBChunks[kind]) }
	if slices.ContainsFunc(kinds, isNotSRGB) {
		for _, kind := range kinds {
			if chunks[kind] != nil {
				s.colorChunks = append(s.colorChunks, makePNGChunk(kind, chunks[kind])...)
			}
		}
	}
	s.profile = inflateProfile(chunks["iCCP"])
	return s, true
}

// inflateProfile returns the profile in the content of a chunk iCCP, but at most one byte more than maxProfile. It
// returns nil for a damaged profile, which browsers ignore too.
func inflateProfile(content []byte) []byte {
	_, compressed, _ := bytes.Cut(content, []byte{0, 0}) // the end of the profile's name, and the compression method
	r, err := zlib.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil
	}
	profile, err := io.ReadAll(io.LimitReader(r, maxProfile+1))
	if err != nil {
		return nil
	}
	return profile
}

func inspectWebP(file []byte, pixels int64) (s source) {
	const losslessBytes = 8 // per pixel: the image, and the data that the decoder expands into it
	for b := file[riffHeaderSize:]; len(b) >= chunkHeaderSize; {
		kind, length := string(b[:4]), int64(binary.LittleEndian.Uint32(b[4:]))
		b = b[chunkHeaderSize:]
		content := b[:min(length, int64(len(b)))]
		switch kind {
		case "ICCP":
			s.profile = content
		case "ALPH":
			s.decoderMemory += (losslessBytes + 1) * pixels
		case "VP8L":
			s.decoderMemory += losslessBytes * pixels
			return s
		case "VP8 ":
			s.decoderMemory += 2*pixels + length
			s.hasVideoRange = true
			return s
		}
		b = b[min(length+length%2, int64(len(b))):]
	}
	return s
}
