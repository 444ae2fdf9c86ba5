module flotilla

go 1.22
