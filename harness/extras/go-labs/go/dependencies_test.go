package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
)

const requiringModule = "module tiny\ngo 1.22\nrequire example.com/Greeter v1.9.0\n"

func checkoutWithFiles(t *testing.T, textsByName map[string]string) string {
	root := t.TempDir()
	t.Setenv("GOMODCACHE", filepath.Join(root, "cache"))
	workspace(root).write("src/go.mod", requiringModule)
	workspace(root).write("src/kv/kv_test.go", `package kv
		import ("testing"; "example.com/Greeter")
		func TestGreeting(t *testing.T) { t.Fatal(greeter.Greet()) }`)
	for name, text := range textsByName {
		workspace(root).write(name, text)
	}
	return root
}

func TestAModuleIsFoundWhereGoFindsIt(t *testing.T) {
	for wanted, files := range map[string]map[string]string{
		"cache/example.com/!greeter@v1.9.0": {},
		"cache/example.com/!greeter@v1.10.0": {
			"src/go.mod":                        requiringModule + "require example.com/b v1.0.0",
			"cache/example.com/b@v1.0.0/go.mod": "require example.com/Greeter v1.10.0",
		},
		"cache/example.com/fork@v1.0.0": {
			"src/go.mod": requiringModule + "replace example.com/Greeter => example.com/fork v1.0.0",
		},
		"fork": {
			"src/go.mod": requiringModule + "replace example.com/Greeter => ../fork",
		},
		"src/vendor/example.com/Greeter": {"src/vendor/modules.txt": "# example.com/Greeter v1.9.0\n"},
	} {
		root := checkoutWithFiles(t, files)
		own := findModule(filepath.Join(root, "src"))
		found, _ := findRequirements(own, workspace(root)).provider("example.com/Greeter/inner")
		if found.root != filepath.Join(root, wanted) {
			t.Errorf("found %s instead of %s", found.root, wanted)
		}
	}
}

func TestAModuleIsRewrittenAndKeepsItsEmbeddedFiles(t *testing.T) {
	root := checkoutWithFiles(t, map[string]string{
		"cache/example.com/!greeter@v1.9.0/texts/greeting.txt": "hello",
		"cache/example.com/!greeter@v1.9.0/greeter.go": `package greeter
			import (_ "embed"; "time")
			//go:embed texts/*.txt
			var greeting string
			func Greet() (string, int) { return greeting, time.Now().Year() }`,
	})
	run := buildTestRunner(t, root+"/src/kv")
	if output := run("TestGreeting"); !strings.Contains(output, "hello 2020") {
		t.Error(output)
	}
}

func TestAMissingModuleSaysHowToGetIt(t *testing.T) {
	defer func() {
		if line := fmt.Sprint(recover()); !strings.Contains(line, `run "go mod download"`) {
			t.Error(line)
		}
	}()
	buildTestRunner(t, checkoutWithFiles(t, nil)+"/src/kv")
}
