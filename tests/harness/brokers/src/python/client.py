"""One Python producer or consumer, driven over JSON lines by PythonClient.java.

A request is [id, method, arguments...]. The reply is [id, result, error].
"""

import asyncio
import inspect
import json
import os
import sys
import threading
from collections.abc import Callable
from typing import Any

Reply = Callable[[Any, Any], None]
TIMEOUT = 40
OUTPUT = threading.Lock()


class Librdkafka:
    """A confluent-kafka client."""

    def __init__(self, role: str, config: dict[str, str]) -> None:
        import confluent_kafka

        self.library = confluent_kafka
        if config.pop("batch.size", None):
            config["batch.num.messages"] = "1"
        config.pop("max.block.ms", None)
        self.client = getattr(confluent_kafka, role)(config)
        if role == "Producer":
            threading.Thread(target=self.serve_callbacks, daemon=True).start()

    def serve_callbacks(self) -> None:
        while True:
            self.client.poll(0.5)

    def transaction(self, method: str) -> None:
        getattr(self.client, method)(*([] if method == "begin_transaction" else [TIMEOUT]))

    def send(self, reply: Reply, topic: str, partition: int, value: str) -> None:
        self.client.produce(topic, value, partition=partition, on_delivery=lambda error, sent: reply(sent.offset(), error))

    def send_offsets(self, group: str, topic: str, offset: int) -> None:
        metadata = self.library.Consumer({"group.id": group}).consumer_group_metadata()
        self.client.send_offsets_to_transaction([self.library.TopicPartition(topic, 0, offset)], metadata, TIMEOUT)

    def assign(self, topic: str, offset: int) -> None:
        self.client.assign([self.library.TopicPartition(topic, 0, offset if offset >= 0 else self.library.OFFSET_STORED)])

    def subscribe(self, topic: str) -> None:
        self.client.subscribe([topic])

    def poll(self) -> int:
        message = self.client.poll(0.1)
        if message is not None and message.error():
            raise self.library.KafkaException(message.error())
        return int(message is not None)

    def commit(self) -> None:
        self.client.commit(asynchronous=False)


class KafkaPython:
    """A kafka-python client."""

    def __init__(self, role: str, config: dict[str, str]) -> None:
        import kafka

        self.library = kafka
        if "batch.size" in config:
            # Old releases preallocate buffer_memory / batch_size buffers.
            config["batch.size"] = "1000"
        self.client = getattr(kafka, f"Kafka{role}")(**keywords(config))

    def transaction(self, method: str) -> Any:
        return getattr(self.client, method)()

    def send(self, reply: Reply, topic: str, partition: int, value: str) -> Any:
        future = self.client.send(topic, value.encode(), partition=partition)
        future.add_callback(lambda sent: reply(sent.offset, None))
        future.add_errback(lambda error: reply(None, error))

    def send_offsets(self, group: str, topic: str, offset: int) -> Any:
        offsets = {self.library.TopicPartition(topic, 0): self.library.OffsetAndMetadata(offset, "", -1)}
        self.client.send_offsets_to_transaction(offsets, group)

    def assign(self, topic: str, _offset: int) -> None:
        self.client.assign([self.library.TopicPartition(topic, 0)])

    def poll(self) -> Any:
        return len(self.client.poll(100))


class Aiokafka(KafkaPython):
    """An aiokafka client."""

    def __init__(self, role: str, config: dict[str, str]) -> None:
        import aiokafka

        self.library = aiokafka
        config.pop("batch.size", None)
        config.pop("max.block.ms", None)
        self.client = getattr(aiokafka, f"AIOKafka{role}")(**keywords(config))

    def transaction(self, method: str) -> Any:
        return None if method == "init_transactions" else super().transaction(method)

    async def send(self, reply: Reply, topic: str, partition: int, value: str) -> None:
        future = await self.client.send(topic, value.encode(), partition=partition)
        future.add_done_callback(lambda done: reply(None, done.exception()))

    async def send_offsets(self, group: str, topic: str, offset: int) -> None:
        await self.client.send_offsets_to_transaction({self.library.TopicPartition(topic, 0): offset}, group)

    async def poll(self) -> int:
        return len(await self.client.getmany(timeout_ms=100))


def keywords(config: dict[str, str]) -> dict[str, Any]:
    """Converts Java-style settings to typed keyword arguments."""
    return {
        key.replace(".", "_"): json.loads(value) if value.isdigit() or value in ("true", "false") else value
        for key, value in config.items()
    }


def reply_to(request: int) -> Reply:
    def reply(result: Any, error: Any) -> None:
        failure = None if error is None else f"{type(error).__name__}: {error}"
        with OUTPUT:
            print(json.dumps([request, result if type(result) is int else -1, failure]), flush=True)

    return reply


async def serve(family: str) -> None:
    adapter = {"librdkafka": Librdkafka, "kafka-python": KafkaPython, "aiokafka": Aiokafka}[family]
    client: Any = None
    while line := await asyncio.to_thread(sys.stdin.readline):
        request, method, *arguments = json.loads(line)
        reply = reply_to(request)
        try:
            if method == "create":
                client = adapter(*arguments)
                result = client.client.start() if adapter is Aiokafka else None
            else:
                result = getattr(client, method)(*([reply] if method == "send" else []), *arguments)
            if inspect.iscoroutine(result):
                result = await result
            if method != "send":
                reply(result, None)
        except Exception as error:  # noqa: BLE001 (any failure is reported)
            reply(None, error)
    # The driver has gone. An orderly exit would wait for its brokers.
    os._exit(0)


if __name__ == "__main__":
    asyncio.run(serve(sys.argv[1]))
