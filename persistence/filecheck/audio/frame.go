package audio

// Tables of frame headers. Reserved values are 0.
var (
	aacRates      = [16]uint64{96000, 88200, 64000, 48000, 44100, 32000, 24000, 22050, 16000, 12000, 11025, 8000, 7350}
	mp3Rates      = [4][4]uint64{{11025, 12000, 8000}, {}, {22050, 24000, 16000}, {44100, 48000, 32000}} // by version
	mpeg1Kilobits = [16]uint64{0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320}
	mpeg2Kilobits = [16]uint64{0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160}
)

// streamSeconds adds up the frames of an MP3 or AAC (ADTS) file, and skips tags and anything else between them.
func streamSeconds(rest []byte) (total float64) {
	const tagHeaderSize = 10 // the headers of frames are shorter
	for len(rest) >= tagHeaderSize {
		var size uint64
		var seconds float64
		switch {
		case hasAt(rest, 0, "ID3"):
			size = tagHeaderSize + (uint64(rest[6])<<21 | uint64(rest[7])<<14 | uint64(rest[8])<<7 | uint64(rest[9]))
		case rest[0] == 0xff && rest[1]&0xf6 == 0xf0:
			size, seconds = aacFrame(rest)
		case rest[0] == 0xff && rest[1]&0xe6 == 0xe2:
			size, seconds = mp3Frame(rest)
		}
		total += seconds
		rest = skip(rest, max(size, 1))
	}
	return total
}

func aacFrame(header []byte) (size uint64, seconds float64) {
	blocks := uint64(header[6]&3) + 1
	return bigEndian(header[3:6]) >> 5 & 0x1fff, ratio(1024*blocks, aacRates[header[2]>>2&15])
}

func mp3Frame(header []byte) (size uint64, seconds float64) {
	const mpeg1 = 3
	version, padding := header[1]>>3&3, uint64(header[2]>>1&1)
	samples, kilobits := uint64(576), mpeg2Kilobits[header[2]>>4]
	if version == mpeg1 {
		samples, kilobits = 1152, mpeg1Kilobits[header[2]>>4]
	}
	rate := mp3Rates[version][header[2]>>2&3]
	if rate == 0 || kilobits == 0 {
		return 0, 0
	}
	return samples*kilobits*1000/8/rate + padding, ratio(samples, rate)
}
