# Kafka from Maven Central, with the name and the directories of the official image. Of the scripts in its bin, it has those
# that start a broker, and those for topics and consumer groups.
# shellcheck shell=bash

build_kafka() {
  java_server "apache/kafka:$KAFKA_VERSION" '{"User": "1000", "WorkingDir": "/", "ExposedPorts": {"9092/tcp": {}},
    "Env": ["PATH=/opt/kafka/bin:/usr/lib/java/bin:/usr/sbin:/usr/bin"], "Cmd": ["kafka-server-start.sh", "/opt/kafka/config/server.properties"]}' \
    kafka_server "$HERE"/kafka/*
}

kafka_server() {
  local home=opt/kafka name
  mkdir -p $home/{bin,config,libs}
  (cd $home/libs && fetch_dependencies "$HERE/kafka/pom.xml" -Dkafka.version="$KAFKA_VERSION")
  cp "$HERE"/kafka/*log4j2.yaml $home/config/
  for name in server-start storage topics consumer-groups; do
    cp "$HERE/kafka/run-class.sh" "$home/bin/kafka-$name.sh"
  done
  chown -R 0:0 .
  chmod -R u=rwX,go=rX .
  chmod 0755 $home/bin/*
}
