package dev.shardwright.e2e.harness.versions;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.e2e.harness.Command;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Which of Elastic's modules the image of this run has. Skips a test with {@link NeedsModules} that needs others. */
public final class RealModules implements ExecutionCondition {
    private static List<String> listed;

    /** For a test that does more if it can. A test that cannot run without a module has {@link NeedsModules}. */
    public static boolean include(String... modules) {
        return missing(Stream.of(modules)).isEmpty();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        List<String> missing =
                missing(AnnotationSupport.findAnnotation(context.getElement(), NeedsModules.class).stream()
                        .flatMap(mark -> Stream.of(mark.value())));
        return missing.isEmpty()
                ? ConditionEvaluationResult.enabled("the image has the modules")
                : ConditionEvaluationResult.disabled(
                        "needs Elastic's " + String.join(", ", missing) + ", which the image of this run lacks");
    }

    private static List<String> missing(Stream<String> modules) {
        return modules.filter(module -> switch (ElasticsearchImage.IN_USE) {
                    case TEST -> true;
                    case MODULES -> !listed().contains(module);
                    case OFFICIAL -> false;
                })
                .toList();
    }

    /** A pod lists the folder once in each run, so that no test starts a cluster only to be skipped. */
    private static synchronized List<String> listed() {
        if (listed == null) {
            String pod = "e2e-modules-" + UUID.randomUUID();
            kubectl("run %s --image=%s --restart=Never --command -- ls /usr/share/elasticsearch/modules"
                    .formatted(pod, AVAILABLE.image()));
            try {
                kubectl("wait --for=jsonpath={.status.phase}=Succeeded --timeout=2m pod/" + pod);
                listed = kubectl("logs " + pod).lines().toList();
            } finally {
                kubectl("delete --wait=false pod/" + pod);
            }
        }
        return listed;
    }

    private static String kubectl(String arguments) {
        return Command.run(List.of(("kubectl --namespace=default " + arguments).split(" ", -1)));
    }
}
