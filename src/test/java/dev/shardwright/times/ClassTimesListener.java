package dev.shardwright.times;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Writes the processor time of each class into the file that the property test.times names. It needs Linux. */
public final class ClassTimesListener implements TestExecutionListener {
    private static final Duration TICK = Duration.ofMillis(10);

    private final String file;
    private final ClassTimes times = new ClassTimes();
    private final Map<Thread, Worker> workers = new HashMap<>();
    private Duration ofWorkers = Duration.ZERO;
    private TestPlan plan;

    /** JUnit calls this constructor; see META-INF/services. */
    public ClassTimesListener() {
        file = System.getProperty("test.times");
    }

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier node) {
        measuredClass(node).ifPresent(top -> {
            Worker worker = workers.computeIfAbsent(Thread.currentThread(), Worker::new);
            worker.charge();
            worker.classes.push(name(top));
            if (top.equals(node)) {
                times.started(name(top), others());
            }
        });
    }

    @Override
    public synchronized void executionFinished(TestIdentifier node, TestExecutionResult result) {
        measuredClass(node).ifPresent(top -> {
            Worker worker = workers.get(Thread.currentThread());
            worker.charge();
            worker.classes.pop();
            if (top.equals(node)) {
                times.finished(name(top), others());
            }
        });
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan finished) {
        if (file != null) {
            try {
                Files.write(Path.of(file), times.table());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The outermost class around a test. Empty for an engine, and in a run that is not measured. */
    private Optional<TestIdentifier> measuredClass(TestIdentifier node) {
        return file == null
                ? Optional.empty()
                : plan.getParent(node).flatMap(this::measuredClass).or(() -> node.getSource()
                        .filter(ClassSource.class::isInstance)
                        .map(any -> node));
    }

    private static String name(TestIdentifier top) {
        return ((ClassSource) top.getSource().orElseThrow()).getClassName().replace("dev.shardwright.", "");
    }

    /** The time of this process and of all that it has started, without that of the threads that run tests. */
    private Duration others() {
        workers.values().forEach(Worker::charge);
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                .map(ClassTimesListener::withEndedChildren)
                .reduce(Duration.ZERO, Duration::plus)
                .minus(ofWorkers);
    }

    /** Adds the fields utime, stime, cutime and cstime of a process. ProcessHandle lacks the last two. */
    private static Duration withEndedChildren(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            String[] fields = stat.substring(stat.lastIndexOf(") ") + 2).split(" ", -1);
            return TICK.multipliedBy(Stream.of(fields)
                    .skip(11)
                    .limit(4)
                    .mapToLong(Long::parseLong)
                    .sum());
        } catch (IOException ended) {
            // Its time is a part of the next reading of its parent.
            return Duration.ZERO;
        }
    }

    /** A thread that runs tests. While it waits for the methods of one class, JUnit can give it another class. */
    private final class Worker {
        private final Thread thread;
        private final Deque<String> classes = new ArrayDeque<>();
        private long charged;

        Worker(Thread thread) {
            this.thread = thread;
        }

        /** Gives the time since the last call to the class that the thread runs. */
        void charge() {
            long now = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
            if (!classes.isEmpty()) {
                Duration used = Duration.ofNanos(now - charged);
                times.addOwn(classes.peek(), used);
                ofWorkers = ofWorkers.plus(used);
            }
            charged = now;
        }
    }
}
