//go:build live

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

func init() { commands["broker"] = checkBroker }

// checkBroker confirms lost records, aborted records and missing commits on a new, empty broker.
func checkBroker(address string) {
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Minute)
	defer cancel()
	open := func(library, constructor string, s ...[2]string) client {
		return libraries[library](address, append(settings{{"constructor", constructor}}, s...))
	}
	config := sarama.NewConfig()
	config.Metadata.Retry.Max = 400 // The broker is still starting.
	admin := must(sarama.NewClusterAdmin([]string{address}, config))
	limit := map[string]*string{"max.message.bytes": new("1000")}
	check(admin.CreateTopic("t", &sarama.TopicDetail{NumPartitions: 1, ReplicationFactor: 1, ConfigEntries: limit}, false))

	producer := open("franz-go", "NewClient", [2]string{"TransactionalID", "tx"})
	transact := func(value string, end kgo.TransactionEndTry) {
		check(send(ctx, producer, []byte(value)))
		check(producer.object.(*kgo.Client).EndTransaction(ctx, end))
	}
	transact("aborted", kgo.TryAbort)
	transact("committed", kgo.TryCommit)
	expect("kafka-go, read committed: first record", "aborted",
		receive(ctx, open("kafka-go", "NewReader", [2]string{"IsolationLevel", "1"})))
	expect("Sarama, read committed: first record", "committed",
		receive(ctx, open("sarama", "NewConsumer", [2]string{"Consumer.IsolationLevel", "1"})))
	expect("franz-go, read committed: first record", "committed",
		receive(ctx, open("franz-go", "NewClient", [2]string{"FetchIsolationLevel", "1"}, [2]string{"ConsumeTopics", "t"})))

	tooLarge := make([]byte, 5000)
	expect("kafka-go, no RequiredAcks: error for an oversized record", nil, send(ctx, open("kafka-go", "Writer"), tooLarge))
	var failures kafka.WriteErrors
	err := send(ctx, open("kafka-go", "Writer", [2]string{"RequiredAcks", "-1"}), tooLarge)
	expect("kafka-go, RequireAll: reports it", true, errors.As(err, &failures) && errors.Is(failures[0], kafka.MessageSizeTooLarge))
	time.Sleep(time.Second)
	leader := must(kafka.DialLeader(ctx, "tcp", address, "t", 0))
	expect("end offset, after two records and two markers", int64(4), must(leader.ReadLastOffset()))

	hasCommitted := func(group string) bool {
		block := must(admin.ListConsumerGroupOffsets(group, map[string][]int32{"t": {0}})).GetBlock("t", 0)
		return block.Offset >= 0
	}
	const interval = 100 * time.Millisecond
	for _, commits := range []bool{false, true} {
		group := fmt.Sprint("kafka-go-", commits)
		reader := kafka.NewReader(kafka.ReaderConfig{
			Brokers: []string{address}, Topic: "t", GroupID: group, CommitInterval: interval, MaxWait: time.Second,
		})
		if message := must(reader.FetchMessage(ctx)); commits {
			check(reader.CommitMessages(ctx, message))
		}
		time.Sleep(10 * interval)
		check(reader.Close())
		expect(fmt.Sprintf("kafka-go, FetchMessage, CommitMessages %t: committed", commits), commits, hasCommitted(group))

		group = fmt.Sprint("sarama-", commits)
		config := sarama.NewConfig()
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
		config.Consumer.Offsets.AutoCommit.Enable, config.Consumer.Offsets.AutoCommit.Interval = false, interval
		consumer := must(sarama.NewConsumerGroup([]string{address}, group, config))
		consuming, stop := context.WithCancel(ctx)
		check(consumer.Consume(consuming, []string{"t"}, handler(func(s sarama.ConsumerGroupSession, m *sarama.ConsumerMessage) {
			if s.MarkMessage(m, ""); commits {
				s.Commit()
			}
			time.AfterFunc(10*interval, stop)
		})))
		check(errors.Join(consumer.Close(), ctx.Err()))
		expect(fmt.Sprintf("Sarama, no auto-commit, MarkMessage, Commit %t: committed", commits), commits, hasCommitted(group))
	}
}

func expect(what string, expected, actual any) {
	fmt.Printf("%s: %v\n", what, actual)
	if actual != expected {
		fmt.Println("expected", expected)
		os.Exit(1)
	}
}
