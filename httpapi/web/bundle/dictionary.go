package main

import "github.com/rookery-chat/rookery/protocol/rookeryws"

// dictionaryFile contains clientDictionary, with which the client decompresses frames.
const (
	dictionaryFile   = "client/sdk/dictionary.ts"
	clientDictionary = "// Written by `make web` from package rookeryws. Do not edit.\n\n" +
		"export const dictionary =\n  '" + rookeryws.Dictionary + "';\n"
)
