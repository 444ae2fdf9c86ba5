package sim

import (
	"fmt"
	"reflect"
)

// An addressBook keeps its objects alive, so that no real address is used twice.
type addressBook struct {
	prefix         string
	textsByPointer map[any]string
}

// Prints have their own book, so that an added print changes no address that the code uses.
var (
	usedAddresses    = addressBook{"0xc0", map[any]string{}}
	printedAddresses = addressBook{"0xc1", map[any]string{}}
)

// Address replaces the verb %p with a text that is the same in every run.
func Address(object any) string {
	value := reflect.ValueOf(object)
	isReference := isAddress(value) || value.Kind() == reflect.Map || value.Kind() == reflect.Slice
	if !isReference || value.IsNil() {
		return fmt.Sprintf("%p", object)
	}
	pointer := value.UnsafePointer()
	book := usedAddresses
	if book.textsByPointer[pointer] == "" && Self().printDepth > 0 {
		book = printedAddresses
	}
	if book.textsByPointer[pointer] == "" {
		book.textsByPointer[pointer] = fmt.Sprintf("%s%07x0", book.prefix, len(book.textsByPointer))
	}
	return book.textsByPointer[pointer]
}
