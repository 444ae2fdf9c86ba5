package sim

import "reflect"

var packageVariables []reflect.Value

// Isolate gives each machine its own value of some package variables.
// A shared counter would make a server depend on the servers that ran before it.
func Isolate(pointers ...any) {
	for _, pointer := range pointers {
		packageVariables = append(packageVariables, reflect.ValueOf(pointer).Elem())
	}
}

func swapVariables(from, to *Machine) {
	if from.variables == nil {
		from.variables = cloneAll(packageVariables)
	}
	if to.variables == nil {
		to.variables = cloneAll(startup.variables)
	}
	exchangeVariables(from.variables, to.variables)
}

func exchangeVariables(saved, restored []reflect.Value) {
	for n, variable := range packageVariables {
		saved[n].Set(variable)
		variable.Set(restored[n])
	}
}

// cloneAll copies the elements of maps and slices too. Pointers keep their targets,
// because values such as errors are compared by address.
func cloneAll(values []reflect.Value) []reflect.Value {
	clones := []reflect.Value{}
	for _, value := range values {
		clone := reflect.New(value.Type()).Elem()
		switch {
		case value.Kind() == reflect.Map && !value.IsNil():
			clone.Set(reflect.MakeMap(value.Type()))
			for _, key := range value.MapKeys() {
				clone.SetMapIndex(key, value.MapIndex(key))
			}
		case value.Kind() == reflect.Slice && !value.IsNil():
			clone.Set(reflect.MakeSlice(value.Type(), value.Len(), value.Cap()))
			reflect.Copy(clone, value)
		default:
			clone.Set(value)
		}
		clones = append(clones, clone)
	}
	return clones
}
