spring:
  kafka:
    bootstrap-servers: kafka-1:9092,kafka-2:9092
    producer:
      acks: 1
    consumer:
      group-id: orders
      isolation-level: read_committed
