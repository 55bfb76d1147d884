// Constructs a client for each JSON line on standard input and prints the line with the outcome.
// Build tags select the libraries, so that an old release compiles without the others.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"reflect"
	"strconv"
	"strings"
	"time"
)

// settings are key-value pairs. The first one names the constructor.
type settings [][2]string

type observation struct {
	Release  string   `json:"release"`
	Role     string   `json:"role"`
	Settings settings `json:"settings"`
	Error    *string  `json:"error"`
	// The input lists the keys to read back.
	Values map[string]string `json:"values,omitempty"`
	Wire   map[string]any    `json:"wire,omitempty"`
}

type client struct {
	object any
	field  func(key string) reflect.Value
	close  func()
}

// A library constructs a client. It panics if the configuration is rejected.
type library func(address string, s settings) client

var libraries = map[string]library{}

var commands = map[string]func(address string){
	"construct": func(address string) {
		eachLine(func(o *observation) {
			if c := o.construct(address); o.Error == nil {
				c.close()
			}
		})
	},
}

func main() { commands[os.Args[1]](os.Args[2]) }

func eachLine(observe func(*observation)) {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var o observation
		err := input.Decode(&o)
		if err == io.EOF {
			return
		}
		check(err)
		observe(&o)
		check(output.Encode(o))
	}
}

func (o *observation) construct(address string) (c client) {
	open := libraries[o.Release[:strings.LastIndex(o.Release, "-")]]
	if o.Error = panicText(func() { c = open(address, o.Settings) }); o.Error != nil {
		o.Values = nil
	}
	for key := range o.Values {
		o.Values[key] = format(c.field(key))
		if strings.HasSuffix(key, "IsolationLevel") {
			o.Values[key] = isolation(o.Values[key])
		}
	}
	return c
}

func panicText(action func()) (text *string) {
	defer func() {
		if failure := recover(); failure != nil {
			text = new(fmt.Sprint(failure))
		}
	}()
	action()
	return nil
}

func isolation(number string) string {
	if name, known := map[string]string{"0": "read_uncommitted", "1": "read_committed"}[number]; known {
		return name
	}
	return number
}

// field follows a dotted path from a pointer to a struct. The result is invalid if the release lacks the field.
func field(root any, path string) reflect.Value {
	value := reflect.ValueOf(root).Elem()
	for name := range strings.SplitSeq(path, ".") {
		if value.IsValid() {
			value = value.FieldByName(name)
		}
	}
	return value
}

func assign(target reflect.Value, text string) {
	switch target.Kind() {
	case reflect.String:
		target.SetString(text)
	case reflect.Bool:
		target.SetBool(text == "true")
	default:
		target.SetInt(number(text))
	}
}

// number parses an integer, or a duration into nanoseconds.
func number(text string) int64 {
	if digits, found := strings.CutSuffix(text, "ms"); found {
		return number(digits) * int64(time.Millisecond)
	}
	return must(strconv.ParseInt(text, 10, 64))
}

func format(value reflect.Value) string {
	switch {
	case value.Type() == reflect.TypeFor[time.Duration]():
		return strconv.FormatFloat(float64(value.Int())/1e6, 'f', -1, 64)
	case value.CanInt():
		return strconv.FormatInt(value.Int(), 10)
	case value.Kind() == reflect.Pointer && value.IsNil():
		return "null"
	case value.Kind() == reflect.Pointer:
		return format(value.Elem())
	case value.Kind() == reflect.Struct: // Sarama's KafkaVersion
		return strings.ReplaceAll(strings.Trim(fmt.Sprint(value.Field(0)), "[]"), " ", ".")
	}
	return fmt.Sprint(value)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
