package tour

import (
	"fmt"
	"io"
	"reflect"
)

func init() {
	add("pipes", pipes)
	add("reflected channels", reflectedChannels)
	add("reflected maps", reflectedMaps)
}

func pipes() {
	reader, writer := io.Pipe()
	go func() {
		fmt.Fprint(writer, "one ")
		fmt.Fprint(writer, "two")
		writer.CloseWithError(errReason)
	}()
	text, err := io.ReadAll(reader)
	fmt.Println(string(text), err)
	fmt.Println(writer.Write(text))

	reader, writer = io.Pipe()
	go func() {
		reader.Read(make([]byte, 2))
		reader.CloseWithError(errReason)
	}()
	fmt.Println(writer.Write(text))
	fmt.Println(reader.Read(text))
}

type wrappedValue struct{ *reflect.Value }

func reflectedChannels() {
	values := make(chan any, 1)
	channel := reflect.ValueOf(values)
	one := reflect.ValueOf(1)
	fmt.Println(channel.TrySend(one), channel.TrySend(one), wrappedValue{&channel}.Len())
	fmt.Println(reflect.ValueOf(struct{ hidden chan any }{values}).Field(0).Len(), <-values)
	fmt.Println(channel.TryRecv())
	go channel.Send(reflect.ValueOf("late"))
	fmt.Println(reflect.Select([]reflect.SelectCase{
		{Dir: reflect.SelectRecv},
		{Dir: reflect.SelectSend, Chan: reflect.ValueOf(make(chan int)), Send: one},
		{Dir: reflect.SelectRecv, Chan: channel},
	}))
	(&channel).Close()
	fmt.Println(channel.Recv())
	fmt.Println(panicOf(func() { channel.Send(one) }))
	fmt.Println(panicOf(reflect.ValueOf(make(<-chan int)).Close))
}

func reflectedMaps() {
	entries := reflect.ValueOf(struct{ hidden map[int]int }{map[int]int{1: 10, 2: 20}}).Field(0)
	sum := int64(0)
	var position *reflect.MapIter = entries.MapRange()
	for position.Next() {
		sum += position.Key().Int() * position.Value().Int()
	}
	fmt.Println(sum, len(entries.MapKeys()))
}
