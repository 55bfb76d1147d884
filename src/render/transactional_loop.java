producer.initTransactions();
int failures = 0;
while (true) {
  var records = consumer.poll(Duration.ofSeconds(1));
  if (records.isEmpty()) continue;
  var sends = new ArrayList<Future<RecordMetadata>>();
  var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
  producer.beginTransaction();
  try {
    for (var record : records) {
      sends.add(producer.send(transform(record)));
      offsets.put(new TopicPartition(record.topic(), record.partition()),
          new OffsetAndMetadata(record.offset() + 1));
    }
    producer.flush();
    for (var send : sends) send.get(); // 3.0.0 would ignore a failure
    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
    producer.commitTransaction();
    failures = 0;
  } catch (org.apache.kafka.common.errors.TimeoutException e) {
    throw e; // stop: the commit may still succeed
  } catch (KafkaException | ExecutionException e) {
    producer.abortTransaction(); // throws if the error was fatal
    boolean rebalanced = e instanceof CommitFailedException;
    if (!rebalanced && ++failures == 3) throw e;
    for (var partition : records.partitions()) // go back, or lose them
      consumer.seek(partition, records.records(partition).get(0).offset());
  }
}
