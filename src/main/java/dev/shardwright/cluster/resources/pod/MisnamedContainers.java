package dev.shardwright.cluster.resources.pod;

import static dev.shardwright.base.kubernetes.pods.UserContainers.each;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Containers of a podTemplate that are meant to change the Elasticsearch container, but have another name. */
public final class MisnamedContainers {
    public static final Set<String> OWN_INIT_CONTAINERS = Set.of(
            Names.MAX_MAP_COUNT_CONTAINER,
            Names.PREPARE_CONTAINER,
            Names.PLUGINS_CONTAINER,
            LastInitContainer.name(KeystoreCheck.SCRIPT),
            LastInitContainer.name(OperatorUsers.SCRIPT));

    private static final String ADVICE =
            ". The container of Elasticsearch is named `" + Names.CONTAINER + "`: use this name in containers";

    private MisnamedContainers() {}

    /** What is wrong with each of them, and what to do. */
    static List<String> in(ElasticCluster cluster, PodSpec pod) {
        List<Container> added = each(pod.getContainers())
                .filter(c -> c.getName() != null && !Names.CONTAINER.equals(c.getName()))
                .toList();
        Stream<String> withoutImage = added.stream()
                .filter(c -> c.getImage() == null)
                .map(c -> "container " + c.getName() + ": it has no image" + ADVICE + ", or set an image");
        // An init container without an image gets that of Elasticsearch.
        Stream<String> servers = Stream.concat(
                        added.stream().filter(c -> c.getImage() != null),
                        each(pod.getInitContainers())
                                .filter(c -> c.getName() != null && !OWN_INIT_CONTAINERS.contains(c.getName())))
                .filter(c -> (c.getImage() == null || isElasticsearch(c.getImage(), cluster)) && startsServer(c))
                .map(c -> "container " + c.getName() + ": it would start a second Elasticsearch in each pod" + ADVICE
                        + ", or set a command");
        Stream<String> absent = each(pod.getInitContainers())
                .filter(c -> c.getName() != null && c.getImage() == null && startsServer(c))
                .flatMap(c -> whyAbsent(c.getName(), cluster)
                        .map(why -> "init container " + c.getName() + ": there is none to change, because " + why
                                + ". Remove it")
                        .stream());
        return Stream.of(withoutImage, servers, absent).flatMap(texts -> texts).toList();
    }

    private static Optional<String> whyAbsent(String name, ElasticCluster cluster) {
        if (name.equals(Names.PLUGINS_CONTAINER) && cluster.getSpec().plugins().isEmpty()) {
            return Optional.of("spec.plugins is empty");
        }
        if (name.equals(Names.MAX_MAP_COUNT_CONTAINER)
                && !cluster.getSpec().kernel().maxMapCount().raises()) {
            return Optional.of("spec.kernel.maxMapCount.mode is not InitContainer");
        }
        boolean isLast = name.equals(LastInitContainer.name(KeystoreCheck.SCRIPT))
                || name.equals(LastInitContainer.name(OperatorUsers.SCRIPT));
        return isLast
                ? Optional.of("it is added later if it is needed, with the settings of the container prepare")
                : Optional.empty();
    }

    private static boolean isElasticsearch(String image, ElasticCluster cluster) {
        return image.equals(cluster.getSpec().image()) || image.matches("(.*/)?elasticsearch([:@][^/]*)?");
    }

    /** The entry point of the image runs its arguments as a command, except its default, eswrapper. */
    private static boolean startsServer(Container container) {
        return each(container.getCommand()).findAny().isEmpty()
                && each(container.getArgs()).limit(1).allMatch("eswrapper"::equals);
    }
}
