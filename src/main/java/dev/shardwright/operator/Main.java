package dev.shardwright.operator;

import dev.shardwright.command.PlanCommand;
import dev.shardwright.elasticsearch.network.HttpProxies;
import dev.shardwright.kubernetes.ClusterDomain;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.util.List;

/** Starts the operator, or runs a command that needs no Kubernetes. */
@QuarkusMain
public final class Main {
    private static final int INVALID_INPUT = 2;

    /** A misspelled command must not start an operator. */
    public static void main(String... arguments) {
        if (arguments.length == 0) {
            start();
        } else if ("plan".equals(arguments[0])) {
            List<String> options = List.of(arguments).subList(1, arguments.length);
            System.exit(PlanCommand.run(options, System.out, System.err));
        } else {
            System.err.println("unknown command " + arguments[0]
                    + ": use 'plan --help' to plan a cluster, or no command to start the operator");
            System.exit(INVALID_INPUT);
        }
    }

    private static void start() {
        try {
            HttpProxies.of(System.getenv(), ClusterDomain.current().name()).install();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(INVALID_INPUT);
        }
        DirectApiServer.hideNoProxy();
        Quarkus.run();
    }
}
