package dev.shardwright.e2e.modules;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.elasticsearch.ExceptionsHelper;

/**
 * Calls constructors and methods of the server whose parameters differ between versions. Each parameter gets the first
 * of the offered values that has its type, and a parameter for a project gets the default project.
 */
final class Calls {
    private Calls() {}

    static <T> T create(Class<T> type, Object... offered) {
        Constructor<?> constructor = shortest(Stream.of(type.getConstructors()), offered)
                .orElseThrow(() -> new IllegalStateException("no known constructor of " + type));
        try {
            return type.cast(constructor.newInstance(arguments(constructor, offered)));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    static Object invoke(Object target, String namePattern, Object... offered) {
        Method method = method(target, namePattern, offered)
                .orElseThrow(
                        () -> new IllegalStateException("no known method " + namePattern + " of " + target.getClass()));
        try {
            return method.invoke(target, arguments(method, offered));
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    static void invokeIfPresent(Object target, String name, Object... offered) {
        if (method(target, name, offered).isPresent()) {
            invoke(target, name, offered);
        }
    }

    private static Optional<Method> method(Object target, String namePattern, Object[] offered) {
        return shortest(
                Stream.of(target.getClass().getMethods())
                        .filter(m -> m.getName().matches(namePattern)),
                offered);
    }

    private static <E extends Executable> Optional<E> shortest(Stream<E> candidates, Object[] offered) {
        return candidates
                .filter(c -> !Arrays.asList(arguments(c, offered)).contains(null))
                .min(Comparator.comparingInt(Executable::getParameterCount));
    }

    private static Object[] arguments(Executable called, Object[] offered) {
        return Stream.of(called.getParameterTypes())
                .map(type ->
                        Stream.of(offered).filter(type::isInstance).findFirst().orElseGet(() -> project(type)))
                .toArray();
    }

    private static Object project(Class<?> type) {
        try {
            return type.getSimpleName().equals("ProjectId")
                    ? type.getField("DEFAULT").get(null)
                    : null;
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    private static RuntimeException failure(ReflectiveOperationException e) {
        return ExceptionsHelper.convertToRuntime(
                e instanceof InvocationTargetException && e.getCause() instanceof Exception cause ? cause : e);
    }
}
