//go:build order

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/IBM/sarama"
)

const runs, records = 48, 600

func init() { commands["order"] = observeOrder }

// observeOrder counts the runs in which Sarama's idempotent asynchronous producer reorders or duplicates records,
// or has some rejected for their sequence numbers.
func observeOrder(address string) {
	config := sarama.NewConfig()
	config.Metadata.Retry.Max = 400 // The broker is still starting.
	config.Consumer.MaxWaitTime = 10 * time.Millisecond
	reader := must(sarama.NewClient([]string{address}, config))
	counts := map[string]int{"runs": runs, "reordered": 0, "duplicated": 0, "out_of_sequence": 0}
	topic := fmt.Sprint("order-", os.Getpid())
	must(reader.Leader(topic, 0))
	// A new broker has no producer ids until some time after the first request for one.
	for response, err := reader.InitProducerID(); err != nil || response.Err != sarama.ErrNoError; response, err = reader.InitProducerID() {
		time.Sleep(100 * time.Millisecond)
	}
	var offset int64
	for run := range runs {
		// With few retries some batches fail for good, which starts a new epoch.
		retries := []int{1, 3, 100}[run%3]
		isOutOfSequence := sendNumbers(startProxy(address, run%2 == 1), topic, run*records, retries)
		numbers := readNumbers(reader, topic, offset)
		offset += int64(len(numbers))
		// A stalled producer of an earlier run may still be sending.
		numbers = slices.DeleteFunc(numbers, func(n int64) bool { return n < int64(run*records) })
		seen, highest, isReordered := map[int64]bool{}, int64(0), false
		for _, n := range numbers {
			isReordered = isReordered || n < highest && !seen[n]
			seen[n], highest = true, max(highest, n)
		}
		outcomes := map[string]bool{"reordered": isReordered, "duplicated": len(seen) < len(numbers), "out_of_sequence": isOutOfSequence}
		for name, holds := range outcomes {
			if holds {
				counts[name]++
			}
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(counts))
}

// sendNumbers sends ascending numbers, and waits for their results unless the producer stalls.
func sendNumbers(p *proxy, topic string, first, retries int) (isOutOfSequence bool) {
	defer p.Close()
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Net.Proxy.Enable, config.Net.Proxy.Dialer = true, p
	config.Producer.Idempotent, config.Producer.RequiredAcks, config.Net.MaxOpenRequests = true, sarama.WaitForAll, 1
	config.Producer.Retry.Max, config.Producer.Retry.Backoff = retries, 2*time.Millisecond
	config.Producer.Return.Successes = true
	producer := must(sarama.NewAsyncProducer([]string{p.broker}, config))
	go func() {
		for n := range records {
			producer.Input() <- &sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(fmt.Sprint(first + n))}
			if n%5 == 0 {
				time.Sleep(time.Millisecond)
			}
		}
	}()
	for range records {
		select {
		case <-producer.Successes():
		case failure := <-producer.Errors():
			isOutOfSequence = isOutOfSequence || failure.Err == sarama.ErrOutOfOrderSequenceNumber
		case <-time.After(time.Second):
			return
		}
	}
	producer.AsyncClose()
	return
}

func readNumbers(client sarama.Client, topic string, from int64) (numbers []int64) {
	end := must(client.GetOffset(topic, 0, sarama.OffsetNewest))
	partition := must(must(sarama.NewConsumerFromClient(client)).ConsumePartition(topic, 0, from))
	defer partition.Close()
	for range end - from {
		numbers = append(numbers, number(string((<-partition.Messages()).Value)))
	}
	return numbers
}
