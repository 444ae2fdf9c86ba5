module styles

go 1.22
