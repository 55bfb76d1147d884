//go:build kafkago

package main

import (
	"reflect"
	"time"
	_ "unsafe" // for go:linkname

	"github.com/segmentio/kafka-go"
)

//go:linkname maxAttempts github.com/segmentio/kafka-go.(*Writer).maxAttempts
func maxAttempts(*kafka.Writer) int

func init() { libraries["kafka-go"] = openKafkaGo }

func openKafkaGo(address string, s settings) client {
	switch brokers := []string{address}; s[0][1] {
	case "Writer":
		return writer(filled(&kafka.Writer{Addr: kafka.TCP(address), Topic: "t", BatchSize: 1}, s))
	case "NewWriter":
		return writer(kafka.NewWriter(*filled(&kafka.WriterConfig{Brokers: brokers, Topic: "t", BatchSize: 1}, s)))
	default:
		r := kafka.NewReader(*filled(&kafka.ReaderConfig{Brokers: brokers, Topic: "t", MaxWait: time.Second}, s))
		return client{r, func(key string) reflect.Value { return field(r, "config."+key) }, func() { r.Close() }}
	}
}

func filled[T any](config *T, s settings) *T {
	for _, setting := range s[1:] {
		assign(field(config, setting[0]), setting[1])
	}
	return config
}

func writer(w *kafka.Writer) client {
	return client{w, func(key string) reflect.Value {
		if key == "MaxAttempts" {
			return reflect.ValueOf(maxAttempts(w))
		}
		return field(w, key)
	}, func() { w.Close() }}
}
