package dev.shardwright.server;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Gives each test its {@link Site}, or a class one for all its tests if a method with {@code @BeforeAll} asks for it. */
final class Sites implements ParameterResolver, ExecutionCondition {
    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(Sites.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Site.class;
    }

    @Override
    public Site resolveParameter(ParameterContext parameter, ExtensionContext context) {
        boolean isWhole = AnnotationSupport.isAnnotated(context.getRequiredTestClass(), WholeCluster.class);
        Site site = context.getStore(STORE).getOrComputeIfAbsent(Site.class, key -> new Site(isWhole), Site.class);
        // The log of the server has the namespace in its names.
        System.out.println(site.now() + " " + site.namespace() + ": " + context.getUniqueId());
        return site;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        List<String> missing = AnnotationSupport.findAnnotation(context.getElement(), NeedsModules.class).stream()
                .flatMap(mark -> Stream.of(mark.value()))
                .filter(module -> !Distribution.hasModule(module))
                .toList();
        return missing.isEmpty()
                ? ConditionEvaluationResult.enabled("the distribution has the modules")
                : ConditionEvaluationResult.disabled(
                        "needs " + String.join(", ", missing) + ", which " + Distribution.home() + " lacks");
    }
}
