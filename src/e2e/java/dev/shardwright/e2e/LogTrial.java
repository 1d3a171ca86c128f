package dev.shardwright.e2e;

import dev.shardwright.e2e.harness.LogSource;
import dev.shardwright.e2e.harness.LogSource.Transport;
import dev.shardwright.e2e.harness.LogStack;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Short faults, each with its own log source. Each returns how many lines of each source must be stored. */
enum LogTrial {
    A_LINE_OF_TWO_MEGABYTES {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return sent(stack, 1, name -> longLine(name, 2_000_000));
        }
    },
    A_LINE_LONGER_THAN_KAFKA_ACCEPTS {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return sent(stack, 1, name -> longLine(name, 20_000_000));
        }
    },
    A_LINE_SENT_TWICE {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return sent(stack, 2, name -> event(name, TODAY, name));
        }
    },
    /** Elasticsearch accepts ids of 512 bytes. */
    A_LONG_ID {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return sent(stack, 1, name -> event(name + "-".repeat(600), TODAY, name));
        }
    },
    /** Kafka must accept this line, because Filebeat sends no later line until it does. */
    A_CLOCK_THAT_IS_HOURS_FAST {
        @Override
        Map<String, Integer> run(LogStack stack) {
            Map<String, Integer> accepted =
                    new HashMap<>(sent(stack, 1, name -> event(name, "date -u -d '5 hours' +%FT%T.000Z", name)));
            accepted.replaceAll((name, lines) -> 1);
            return accepted;
        }
    },
    A_FIELD_OF_ANOTHER_TYPE {
        @Override
        Map<String, Integer> run(LogStack stack) {
            LogSource source = LogSource.start(stack.namespace(), Transport.HTTP, 100);
            return stopped(source);
        }
    },
    A_FEW_SHORT_LINES {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return stopped(LogSource.start(stack.namespace(), Transport.SHORT_CONSOLE, 1));
        }
    },
    PODS_DELETED_SOON {
        @Override
        Map<String, Integer> run(LogStack stack) {
            Map<String, Integer> printed = new HashMap<>();
            for (int i = 0; i < 4; i++) {
                LogSource source = LogSource.start(stack.namespace(), Transport.CONSOLE, 10);
                printed.put(source.name(), source.accepted());
                LogFaults.pause(Duration.ofSeconds(1));
                source.delete();
            }
            return printed;
        }
    },
    ROTATED_LOG_FILES {
        @Override
        Map<String, Integer> run(LogStack stack) {
            LogSource source = LogSource.start(stack.namespace(), Transport.CONSOLE, 10);
            new LogFaults(stack).logRotatedUnread(source);
            return stopped(source);
        }
    },
    READERS_OF_LOGS_KILLED {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return readersEnd(stack, () -> stack.pods("container-logs").forEach(stack::kill));
        }
    },
    READERS_OF_LOGS_STOPPED {
        @Override
        Map<String, Integer> run(LogStack stack) {
            return readersEnd(
                    stack, () -> stack.kubectl("delete", "pod", "-l", "app.kubernetes.io/component=container-logs"));
        }
    },
    /** No receiver is killed, so syslog arrives too. */
    ALL_BROKERS_AWAY {
        @Override
        Map<String, Integer> run(LogStack stack) {
            LogSource source = LogSource.start(stack.namespace(), Transport.SYSLOG, 10);
            new LogFaults(stack).kafkaOutage(Duration.ofSeconds(45));
            return stopped(source);
        }
    },
    /**
     * One broker accepts lines that the others cannot copy. Then it hangs, and the others continue without it. The
     * source prints its lines, because an HTTP source would repeat such a slow request.
     */
    A_BROKER_AHEAD_OF_THE_OTHERS {
        @Override
        Map<String, Integer> run(LogStack stack) {
            LogSource source = LogSource.start(stack.namespace(), Transport.CONSOLE, 50);
            List<Pod> others = new ArrayList<>(stack.pods("buffer"));
            Pod ahead = others.removeFirst();
            others.forEach(b -> stack.signal(b, "STOP"));
            LogFaults.pause(Duration.ofSeconds(5));
            stack.signal(ahead, "STOP");
            others.forEach(b -> stack.signal(b, "CONT"));
            // Longer than the nine seconds after which Kafka considers a broker dead.
            LogFaults.pause(Duration.ofSeconds(25));
            stack.signal(ahead, "CONT");
            return stopped(source);
        }
    };

    private static final String TODAY = "date -u +%FT00:00:00.000Z";

    abstract Map<String, Integer> run(LogStack stack);

    /** Ends the log readers while Kafka hangs, so that some lines are sent but not confirmed. */
    private static Map<String, Integer> readersEnd(LogStack stack, Runnable end) {
        LogSource source = LogSource.start(stack.namespace(), Transport.CONSOLE, 50);
        List<Pod> brokers = stack.pods("buffer");
        brokers.forEach(b -> stack.signal(b, "STOP"));
        LogFaults.pause(Duration.ofSeconds(5));
        end.run();
        brokers.forEach(b -> stack.signal(b, "CONT"));
        stack.awaitRollout("daemonset/container-logs");
        return stopped(source);
    }

    private static Map<String, Integer> stopped(LogSource source) {
        return Map.of(source.name(), source.stop());
    }

    /** Sends an event this number of times, even if it is rejected. It counts as a source with one line. */
    private static Map<String, Integer> sent(LogStack stack, int times, UnaryOperator<String> event) {
        LogSource sender = LogSource.start(stack.namespace(), Transport.SHORT_CONSOLE, 1);
        String name = "event-of-" + sender.name();
        int accepted = 0;
        for (int i = 0; i < times; i++) {
            accepted = Math.max(accepted, sender.send(event.apply(name)) ? 1 : 0);
        }
        sender.delete();
        return Map.of(name, accepted);
    }

    /** Shell commands that print an event. The time is a command too. */
    private static String event(String id, String time, String name) {
        return """
                printf '{"@timestamp": "%%s", "event": {"id": "%s"}, "message": "%s line 1"}' "$(%s)"
                """.strip().formatted(id, name, time);
    }

    private static String longLine(String name, int length) {
        return "printf '{\"message\": \"%s line 1 '; head -c %d /dev/zero | tr '\\0' x; printf '\"}'"
                .formatted(name, length);
    }
}
