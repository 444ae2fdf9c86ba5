module smalllab

go 1.22
