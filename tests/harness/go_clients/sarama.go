//go:build sarama

package main

import (
	"fmt"
	"io"
	"reflect"
	"regexp"
	"unsafe"

	"github.com/IBM/sarama"
)

// An idempotent producer connects in its constructor, after all checks of the configuration.
// Old releases such as 1.27.1 dereference nil if that fails.
var unreachable = regexp.MustCompile("out of available brokers|connection refused|broker not connected|nil pointer")

func init() { libraries["sarama"] = openSarama }

func openSarama(address string, s settings) client {
	config := sarama.NewConfig()
	config.Metadata.Full = false
	config.Metadata.Retry.Backoff = 0
	if backoff := field(config, "Producer.Transaction.Retry.Backoff"); backoff.IsValid() {
		backoff.SetInt(0)
	}
	var group string
	for _, setting := range s[1:] {
		switch key, text := setting[0], setting[1]; key {
		case "groupID":
			group = text
		case "Version": // ParseKafkaVersion rejects the value of V3_1_0_1.
			v := (*[4]uint)(unsafe.Pointer(&config.Version))
			must(fmt.Sscanf(text, "%d.%d.%d.%d", &v[0], &v[1], &v[2], &v[3]))
		default:
			assign(field(config, key), text)
		}
	}
	var object io.Closer
	failure := panicText(func() {
		switch brokers := []string{address}; s[0][1] {
		case "NewSyncProducer":
			object = must(sarama.NewSyncProducer(brokers, config))
		case "NewAsyncProducer":
			object = must(sarama.NewAsyncProducer(brokers, config))
		case "NewConsumerGroup":
			object = must(sarama.NewConsumerGroup(brokers, group, config))
		case "NewConsumer":
			object = must(sarama.NewConsumer(brokers, config))
		}
	})
	if failure != nil && !(config.Producer.Idempotent && unreachable.MatchString(*failure)) {
		panic(*failure)
	}
	return client{object, func(key string) reflect.Value { return field(config, key) }, func() {
		if object != nil {
			object.Close()
		}
	}}
}
