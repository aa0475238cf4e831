# Reads a table of parts, then test files. Prints PART DIRECTORY TEST for each test.
NR == FNR {
	if (/^[^\t#]/) {
		part = substr($1, 1, length($1) - 1)
		if (/ -race/) repeats[part] = 1
	} else if (/^\t[^#]/) {
		parts[++rows] = part
		patterns[rows] = substr($0, 2)
	}
	next
}
/^func (Test|Fuzz|Example)/ && !/^func TestMain\(/ {
	name = substr($2, 1, index($2, "(") - 1)
	text = FILENAME ":" name ":"
}
name { text = text $0 }
name && /^(func .*)?[}]( \/\/.*)?\r?$/ {
	directory = FILENAME
	sub(/\/[^\/]*$/, "", directory)
	part = repeat = ""
	for (row = 1; row <= rows; row++) {
		if (text !~ patterns[row]) continue
		if (parts[row] in repeats) repeat = parts[row]
		else part = parts[row]
	}
	print part, directory, name
	if (repeat) print repeat, directory, name
	name = ""
}
