//go:build order

package main

import (
	"encoding/binary"
	"io"
	"math/rand"
	"net"
	"sync/atomic"
	"time"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kmsg"
)

const maxFaults = 12

// A proxy passes requests to one broker, and makes some produce requests fail.
type proxy struct {
	net.Listener
	broker string
	// Whether it also answers with a retriable error, instead of only cutting connections.
	refuses bool
	faults  atomic.Int32
}

func startProxy(broker string, refuses bool) *proxy {
	p := &proxy{Listener: must(net.Listen("tcp", "127.0.0.1:0")), broker: broker, refuses: refuses}
	go func() {
		for client, err := p.Accept(); err == nil; client, err = p.Accept() {
			go p.serve(client)
		}
	}()
	return p
}

// Dial connects to the proxy, whichever address the broker advertises.
func (p *proxy) Dial(network, _ string) (net.Conn, error) {
	return net.Dial(network, p.Addr().String())
}

func (p *proxy) serve(client net.Conn) {
	broker := must(net.Dial("tcp", p.broker))
	defer client.Close()
	defer broker.Close()
	for request := readFrame(client); request != nil; request = readFrame(client) {
		isProduce := binary.BigEndian.Uint16(request) == 0
		fails := isProduce && rand.Intn(3) == 0 && p.faults.Add(1) <= maxFaults
		if fails {
			time.Sleep(3 * time.Millisecond) // More records queue up behind this request.
			if p.refuses && rand.Intn(2) == 0 {
				writeFrame(client, refusal(request))
				continue
			}
			if rand.Intn(2) == 0 {
				return // The request is lost.
			}
		}
		writeFrame(broker, request)
		response := readFrame(broker)
		if fails || response == nil {
			return // The response is lost.
		}
		writeFrame(client, response)
	}
}

// refusal answers a produce request for partition 0, of version 8 or lower, with NOT_ENOUGH_REPLICAS.
func refusal(frame []byte) []byte {
	request := kmsg.ProduceRequest{Version: int16(binary.BigEndian.Uint16(frame[2:]))}
	correlationID, clientIDLength := frame[4:8:8], binary.BigEndian.Uint16(frame[8:])
	check(request.ReadFrom(frame[10+clientIDLength:]))
	response := kmsg.ProduceResponse{Version: request.Version}
	for _, topic := range request.Topics {
		refused := []kmsg.ProduceResponseTopicPartition{{ErrorCode: int16(sarama.ErrNotEnoughReplicas)}}
		response.Topics = append(response.Topics, kmsg.ProduceResponseTopic{Topic: topic.Topic, Partitions: refused})
	}
	return response.AppendTo(correlationID)
}

// readFrame returns nil if the connection is closed.
func readFrame(connection net.Conn) []byte {
	var size uint32
	if binary.Read(connection, binary.BigEndian, &size) != nil {
		return nil
	}
	frame := make([]byte, size)
	if _, err := io.ReadFull(connection, frame); err != nil {
		return nil
	}
	return frame
}

// writeFrame leaves it to the next read to notice a closed connection.
func writeFrame(connection net.Conn, frame []byte) {
	_, _ = connection.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
}
