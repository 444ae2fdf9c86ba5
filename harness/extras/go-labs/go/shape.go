package main

// This file checks that a solution has the functions and types that the package server uses.
// That package finds them by reflection, so the compiler would not miss them.

import (
	"go/token"
	"go/types"
	"strings"
)

const makeForm = "Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)"

var (
	anyType   = types.NewInterfaceType(nil, nil)
	boolType  = types.Typ[types.Bool]
	intType   = types.Typ[types.Int]
	bytesType = types.NewSlice(types.Typ[types.Byte])
)

// A shape holds the differences between the layouts that the kit knows.
type shape struct {
	// disk is the package of the Persister.
	disk *types.Package
	// hasOldMessages is true for the ApplyMsg of COS 418, and of MIT until 2017.
	hasOldMessages bool
	// hasSnapshots is true if an ApplyMsg can carry a snapshot, as it can since 2021.
	hasSnapshots bool
}

// checkShape refuses a solution whose layout is unknown.
func (l *loader) checkShape(raft *types.Package) shape {
	makeRaft, exists := raft.Scope().Lookup("Make").(*types.Func)
	if !exists {
		refuse("the package %s has no function Make, as the Go labs have", raft.Name())
	}
	signature := makeRaft.Type().(*types.Signature)
	parameters := signature.Params()
	if parameters.Len() != 4 || signature.Variadic() || signature.TypeParams() != nil {
		l.refuseShape(makeRaft, "Make must have the four parameters of "+makeForm)
	}
	endpoint := l.loadCompiled("flotilla/given/labrpc").Scope().Lookup("ClientEnd").Type()
	if !types.AssignableTo(types.NewSlice(types.NewPointer(endpoint)), parameters.At(0).Type()) {
		l.refuseShape(makeRaft, "Make's first parameter must be a []*labrpc.ClientEnd")
	}
	if !types.Identical(parameters.At(1).Type(), intType) {
		l.refuseShape(makeRaft, "Make's second parameter must be an int")
	}
	l.checkResult(makeRaft, signature.Results())
	disk := l.checkPersister(makeRaft, parameters.At(2).Type())
	message := l.findMessage(makeRaft, parameters.At(3).Type())
	return shape{
		disk:           disk,
		hasOldMessages: l.isOldMessage(makeRaft, message),
		hasSnapshots:   hasField(message, "SnapshotValid", boolType),
	}
}

func (l *loader) refuseShape(culprit types.Object, problem string) {
	l.refuseAt(culprit.Pos(), "the kit does not know this layout: "+problem)
}

// declarationOf prefers the place of a type, unless that is in one of the kit's packages.
func declarationOf(t types.Type, user types.Object) types.Object {
	if pointer, isPointer := t.(*types.Pointer); isPointer {
		t = pointer.Elem()
	}
	named, isNamed := types.Unalias(t).(*types.Named)
	if isNamed && named.Obj().Pkg() != nil && strings.HasPrefix(named.Obj().Pkg().Path(), "solution") {
		return named.Obj()
	}
	return user
}

func (l *loader) checkResult(makeRaft types.Object, results *types.Tuple) {
	if results.Len() != 1 {
		l.refuseShape(makeRaft, "Make must return the Raft, and nothing else")
	}
	raft := results.At(0).Type()
	culprit := declarationOf(raft, makeRaft)
	if !hasMethod(raft, "GetState", tuple(), tuple(intType, boolType)) {
		l.refuseShape(culprit, "Make's result has no method GetState() (int, bool)")
	}
	if !hasMethod(raft, "Start", tuple(anyType), tuple(intType, intType, boolType)) {
		l.refuseShape(culprit, "Make's result has no method Start(interface{}) (int, int, bool)")
	}
}

// checkPersister returns the Persister's package. It asks for the methods of server/disk.go.
func (l *loader) checkPersister(makeRaft types.Object, persister types.Type) *types.Package {
	culprit := declarationOf(persister, makeRaft)
	if !hasMethod(persister, "ReadRaftState", tuple(), tuple(bytesType)) {
		l.refuseShape(culprit, "Make's third parameter has no method ReadRaftState() []byte")
	}
	disk := findMethod(persister, "ReadRaftState").Pkg()
	made := madePersister(disk)
	if made == nil || !types.AssignableTo(made, persister) {
		l.refuseShape(culprit, "the package "+disk.Name()+" has no function MakePersister() *Persister")
	}
	// Make may take an interface, and the kit uses the methods of the value behind it.
	both := tuple(bytesType, bytesType)
	savesBoth := hasMethod(made, "Save", both, tuple()) || hasMethod(made, "SaveStateAndSnapshot", both, tuple())
	if savesBoth {
		l.expectSnapshotReader(culprit, made)
		return disk
	}
	if !hasMethod(made, "SaveRaftState", tuple(bytesType), tuple()) {
		const forms = "Save(state, snapshot []byte), SaveStateAndSnapshot or SaveRaftState(state []byte)"
		l.refuseShape(culprit, "the Persister has no method "+forms)
	}
	if hasMethod(made, "SaveSnapshot", tuple(bytesType), tuple()) {
		l.expectSnapshotReader(culprit, made)
	}
	return disk
}

func (l *loader) expectSnapshotReader(culprit types.Object, persister types.Type) {
	if !hasMethod(persister, "ReadSnapshot", tuple(), tuple(bytesType)) {
		l.refuseShape(culprit, "the Persister has no method ReadSnapshot() []byte")
	}
}

// madePersister returns the type of MakePersister(), or nil if that call would not compile.
func madePersister(disk *types.Package) types.Type {
	maker, exists := disk.Scope().Lookup("MakePersister").(*types.Func)
	if !exists {
		return nil
	}
	signature := maker.Type().(*types.Signature)
	needsArguments := signature.Params().Len() > 1 || signature.Params().Len() == 1 && !signature.Variadic()
	if needsArguments || signature.Results().Len() != 1 {
		return nil
	}
	return signature.Results().At(0).Type()
}

func (l *loader) findMessage(makeRaft types.Object, applyCh types.Type) types.Type {
	channel, isChannel := applyCh.Underlying().(*types.Chan)
	if !isChannel || channel.Dir() == types.RecvOnly {
		l.refuseShape(makeRaft, "Make's fourth parameter must be a channel to send an ApplyMsg on")
	}
	return channel.Elem()
}

// isOldMessage refuses an ApplyMsg that has neither set of fields. See server/apply_message.go.
func (l *loader) isOldMessage(makeRaft types.Object, message types.Type) bool {
	culprit := declarationOf(message, makeRaft)
	if findField(message, "Command") == nil {
		l.refuseShape(culprit, "ApplyMsg has no field Command")
	}
	hasNewIndex := hasField(message, "CommandIndex", intType)
	isNew := hasNewIndex && hasField(message, "CommandValid", boolType)
	isOld := hasField(message, "Index", intType)
	switch {
	case isNew && isOld:
		return l.testerSelects("UseSnapshot") && !l.testerSelects("CommandValid")
	case hasNewIndex && !isNew && !isOld:
		l.refuseShape(culprit, "ApplyMsg has no field CommandValid bool")
	case !isNew && !isOld:
		l.refuseShape(culprit, "ApplyMsg has no field CommandIndex int or Index int")
	}
	return isOld
}

func tuple(members ...types.Type) *types.Tuple {
	var variables []*types.Var
	for _, member := range members {
		variables = append(variables, types.NewParam(token.NoPos, nil, "", member))
	}
	return types.NewTuple(variables...)
}

func findMethod(owner types.Type, name string) types.Object {
	if selection := types.NewMethodSet(owner).Lookup(nil, name); selection != nil {
		return selection.Obj()
	}
	return nil
}

func hasMethod(owner types.Type, name string, parameters, results *types.Tuple) bool {
	method := findMethod(owner, name)
	return method != nil && hasSignature(method, parameters, results)
}

func hasSignature(function types.Object, parameters, results *types.Tuple) bool {
	return types.Identical(function.Type(), types.NewSignatureType(nil, nil, nil, parameters, results, false))
}

func findField(owner types.Type, name string) *types.Var {
	member, _, _ := types.LookupFieldOrMethod(owner, true, nil, name)
	field, _ := member.(*types.Var)
	return field
}

func hasField(owner types.Type, name string, wanted types.Type) bool {
	field := findField(owner, name)
	return field != nil && types.ConvertibleTo(field.Type(), wanted)
}
