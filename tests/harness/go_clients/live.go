//go:build live

package main

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() { commands["wire"] = func(string) { eachLine(observeWire) } }

// observeWire records the first produce or fetch request that the client sends to a fake broker.
func observeWire(o *observation) {
	cluster := must(kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(4, "t", "p")))
	seen := make(chan map[string]any, 1)
	var first sync.Once
	var timeout any
	cluster.Control(func(request kmsg.Request) (kmsg.Response, error, bool) {
		switch r := request.(type) {
		case *kmsg.InitProducerIDRequest:
			if r.TransactionalID != nil {
				timeout = r.TransactionTimeoutMillis
			}
		case *kmsg.ProduceRequest:
			var batch kmsg.RecordBatch
			check(batch.ReadFrom(r.Topics[0].Partitions[0].Records))
			first.Do(func() {
				seen <- map[string]any{"acks": fmt.Sprint(r.Acks), "idempotent": batch.ProducerID >= 0,
					"transactional": batch.Attributes&0x10 != 0, "transaction_timeout_ms": timeout}
			})
		case *kmsg.FetchRequest:
			if o.Role == "consumer" {
				first.Do(func() { seen <- map[string]any{"isolation": isolation(fmt.Sprint(r.IsolationLevel))} })
			}
		}
		return nil, nil, false
	})
	c := o.construct(cluster.ListenAddrs()[0])
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	go func() {
		if o.Role == "producer" {
			send(ctx, c, nil)
		} else {
			receive(ctx, c)
		}
		<-ctx.Done()
		c.close()
		cluster.Close()
	}()
	select {
	case o.Wire = <-seen:
	case <-ctx.Done():
		panic(fmt.Sprint("no request from ", o.Release, o.Settings))
	}
}

// send writes one record to the topic t, in a transaction if the client has a transactional id.
func send(ctx context.Context, c client, value []byte) error {
	message := &sarama.ProducerMessage{Topic: "t", Value: sarama.ByteEncoder(value)}
	switch p := c.object.(type) {
	case sarama.SyncProducer:
		if p.IsTransactional() {
			check(p.BeginTxn())
		}
		_, _, err := p.SendMessage(message)
		return err
	case sarama.AsyncProducer:
		if p.IsTransactional() {
			check(p.BeginTxn())
		}
		p.Input() <- message
		return nil
	case *kgo.Client:
		if !c.field("TransactionalID").IsNil() {
			check(p.BeginTransaction())
		}
		return p.ProduceSync(ctx, &kgo.Record{Topic: "t", Value: value}).FirstErr()
	}
	return c.object.(*kafka.Writer).WriteMessages(ctx, kafka.Message{Value: value})
}

// receive returns the first record of the topic t, or "" if the context ends first.
func receive(ctx context.Context, c client) string {
	switch r := c.object.(type) {
	case sarama.Consumer:
		partition := must(r.ConsumePartition("t", 0, sarama.OffsetOldest))
		defer partition.Close()
		select {
		case message := <-partition.Messages():
			return string(message.Value)
		case <-ctx.Done():
		}
	case sarama.ConsumerGroup:
		r.Consume(ctx, []string{"t"}, handler(func(sarama.ConsumerGroupSession, *sarama.ConsumerMessage) {}))
	case *kgo.Client:
		if records := r.PollFetches(ctx).Records(); len(records) > 0 {
			return string(records[0].Value)
		}
	case *kafka.Reader:
		message, _ := r.FetchMessage(ctx)
		return string(message.Value)
	}
	return ""
}

// A handler is called for each record of a Sarama consumer group.
type handler func(sarama.ConsumerGroupSession, *sarama.ConsumerMessage)

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (h handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		h(session, message)
	}
	return nil
}
