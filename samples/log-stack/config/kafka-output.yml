# Where the shippers send lines: receiver.yml and container-logs.yml are used together with this file.
output.kafka:
  hosts: ${KAFKA_HOSTS}
  username: ${KAFKA_USER}
  password: ${KAFKA_PASSWORD}
  sasl.mechanism: ${KAFKA_SASL_MECHANISM}
  ssl:
    enabled: ${KAFKA_TLS}
    certificate_authorities: ${KAFKA_CA}
  topic: logs
  # A line counts as sent when all brokers in sync have it. Otherwise a line is lost if the only broker that has it fails.
  required_acks: -1
  # Longer lines are dropped, and the sender still gets an acknowledgement. The limit of the brokers is the same.
  max_message_bytes: 16000000
  # Wait for brokers. Otherwise Filebeat counts lines as sent while no broker answers, and they are lost
  # (https://github.com/elastic/beats/issues/35755).
  metadata.retry: {max: 1000000000, backoff: 1s}
