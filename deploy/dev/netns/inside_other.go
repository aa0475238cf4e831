//go:build !linux

package netns

import "errors"

func inside[Socket any](Namespace, func() (Socket, error)) (none Socket, err error) {
	return none, errors.ErrUnsupported
}
