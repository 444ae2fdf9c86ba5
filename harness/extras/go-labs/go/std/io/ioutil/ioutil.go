// Package ioutil has the old names of some functions of os.
package ioutil

import (
	"io/fs"

	"flotilla/std/os"
)

var (
	ReadFile  = os.ReadFile
	TempDir   = os.MkdirTemp
	TempFile  = os.CreateTemp
	WriteFile = os.WriteFile
)

func ReadDir(name string) (files []fs.FileInfo, err error) {
	entries, err := os.ReadDir(name)
	for _, entry := range entries {
		file, err := entry.Info()
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	return files, err
}
