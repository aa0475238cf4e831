package jobs

import (
	"regexp"
	"slices"
)

// Filters of ffmpeg that turn a video into sRGB frames with a width of 480 pixels. Without the step through RGB, the JPEG
// would have the color matrix of the video, but browsers read every JPEG with that of BT.601.
const (
	exactColors = "flags=bicubic+accurate_rnd+full_chroma_int"

	plainFrames     = "scale=480:-1:" + exactColors + ",format=gbrp"
	wideGamutFrames = "zscale=w=480:h=-2:p=bt709,format=gbrp"
	// hdrFrames shows the reference white of 203 cd/m² (ITU-R BT.2408) as nearly white, and compresses what is brighter.
	hdrFrames = "zscale=w=480:h=-2:t=linear:npl=203,format=gbrpf32le,zscale=p=bt709," +
		"tonemap=mobius:param=0.6:desat=0,zscale=t=iec61966-2-1,format=gbrp"

	// typicalFrame chooses the most typical of the first 50 frames, and converts it for a JPEG.
	typicalFrame = "format=rgb24,thumbnail=50,scale=out_color_matrix=bt601:out_range=pc:" + exactColors + ",format=yuvj420p"
)

// ffmpeg describes a stream like this: "Stream #0:0: Video: hevc, yuv420p10le(tv, bt2020nc/bt2020/arib-std-b67), ...".
var (
	videoStream = regexp.MustCompile(`Stream #.*: Video: .*`)
	hdrTransfer = regexp.MustCompile(`arib-std-b67|smpte2084`) // HLG, which phones record, and PQ
	wideGamut   = regexp.MustCompile(`bt2020|smpte43[12]`)     // BT.2020 and P3
)

// frameFilters returns the filters to try for a video, the best first. description is what ffmpeg prints about the
// video. plainFrames always comes last, because some builds of ffmpeg lack the filter zscale.
func frameFilters(description []byte) []string {
	var best []string
	switch stream := videoStream.Find(description); {
	case hdrTransfer.Match(stream):
		best = []string{hdrFrames}
	case wideGamut.Match(stream):
		best = []string{wideGamutFrames}
	}
	return slices.Concat(best, []string{plainFrames})
}
