try (producer; consumer) { // closes both when the loop ends
  producer.initTransactions();
  int failures = 0;
  while (true) {
    var records = consumer.poll(Duration.ofSeconds(1));
    if (records.isEmpty()) continue;
    var member = consumer.groupMetadata(); // now, before it can change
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
      producer.sendOffsetsToTransaction(offsets, member);
      producer.commitTransaction();
      failures = 0;
    } catch (org.apache.kafka.common.errors.TimeoutException e) {
      throw e; // stop: the commit may still succeed
    } catch (KafkaException | ExecutionException e) {
      producer.abortTransaction(); // throws if the error was fatal
      boolean rebalanced = e instanceof CommitFailedException;
      if (!rebalanced && ++failures == 3) throw e;
      for (var partition : records.partitions()) { // go back, or lose them
        var done = consumer.committed(Set.of(partition)).get(partition);
        long first = records.records(partition).get(0).offset();
        if (consumer.assignment().contains(partition))
          consumer.seek(partition, done == null ? first : done.offset());
      }
    }
  }
}
