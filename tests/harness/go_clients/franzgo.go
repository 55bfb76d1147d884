//go:build franzgo

package main

import (
	"reflect"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// options has the field of kgo's configuration that each option sets, and the option's constructor.
var options = map[string]struct {
	field  string
	create any
}{
	"AutoCommitInterval":                  {"autocommitInterval", kgo.AutoCommitInterval},
	"AutoCommitMarks":                     {"autocommitMarks", kgo.AutoCommitMarks},
	"ConsumePartitions":                   {"", consumePartition},
	"ConsumeTopics":                       {"", func(topic string) kgo.Opt { return kgo.ConsumeTopics(topic) }},
	"ConsumerGroup":                       {"group", kgo.ConsumerGroup},
	"DisableAutoCommit":                   {"autocommitDisable", kgo.DisableAutoCommit},
	"DisableIdempotentWrite":              {"disableIdempotency", kgo.DisableIdempotentWrite},
	"FetchIsolationLevel":                 {"isolationLevel", fetchIsolationLevel},
	"GreedyAutoCommit":                    {"autocommitGreedy", kgo.GreedyAutoCommit},
	"HeartbeatInterval":                   {"heartbeatInterval", kgo.HeartbeatInterval},
	"MaxProduceRequestsInflightPerBroker": {"maxProduceInflight", kgo.MaxProduceRequestsInflightPerBroker},
	"RecordRetries":                       {"recordRetries", kgo.RecordRetries},
	"RequiredAcks":                        {"acks.val", requiredAcks},
	"SessionTimeout":                      {"sessionTimeout", kgo.SessionTimeout},
	"ShareGroup":                          {"shareGroup", nil},
	"TransactionTimeout":                  {"txnTimeout", kgo.TransactionTimeout},
	"TransactionalID":                     {"txnID", kgo.TransactionalID},
}

func consumePartition(topic string) kgo.Opt {
	return kgo.ConsumePartitions(map[string]map[int32]kgo.Offset{topic: {0: kgo.NewOffset()}})
}

func fetchIsolationLevel(level int) kgo.Opt {
	return kgo.FetchIsolationLevel([]kgo.IsolationLevel{kgo.ReadUncommitted(), kgo.ReadCommitted()}[level])
}

func requiredAcks(acks int) kgo.Opt {
	return kgo.RequiredAcks(map[int]kgo.Acks{-1: kgo.AllISRAcks(), 0: kgo.NoAck(), 1: kgo.LeaderAck()}[acks])
}

func init() { libraries["franz-go"] = openFranzGo }

func openFranzGo(address string, s settings) client {
	opts := []kgo.Opt{kgo.SeedBrokers(address), kgo.FetchMaxWait(time.Second)}
	for _, setting := range s[1:] {
		create := reflect.ValueOf(options[setting[0]].create)
		var arguments []reflect.Value
		if create.Type().NumIn() == 1 {
			arguments = append(arguments, reflect.New(create.Type().In(0)).Elem())
			assign(arguments[0], setting[1])
		}
		opts = append(opts, create.Call(arguments)[0].Interface().(kgo.Opt))
	}
	var c *kgo.Client
	if s[0][1] == "NewClient" {
		c = must(kgo.NewClient(opts...))
	} else {
		c = must(kgo.NewGroupTransactSession(opts...)).Client()
	}
	return client{c, func(key string) reflect.Value { return field(c, "cfg."+options[key].field) }, c.Close}
}
