package dev.shardwright.kubernetes.pods;

import static dev.shardwright.kubernetes.pods.UserContainers.each;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The names of the Secrets and ConfigMaps that a pod uses. */
public record PodReferences(SortedSet<String> secrets, SortedSet<String> configMaps) {

    public static PodReferences of(PodSpec pod) {
        PodReferences found = new PodReferences(new TreeSet<>(), new TreeSet<>());
        each(pod.getImagePullSecrets()).forEach(secret -> add(found.secrets, secret, s -> s.getName()));
        each(pod.getVolumes()).forEach(found::addVolume);
        Stream.concat(each(pod.getInitContainers()), each(pod.getContainers())).forEach(found::addVariables);
        return found;
    }

    private void addVolume(Volume volume) {
        add(secrets, volume.getSecret(), source -> source.getSecretName());
        add(configMaps, volume.getConfigMap(), source -> source.getName());
        if (volume.getProjected() != null) {
            for (VolumeProjection part :
                    each(volume.getProjected().getSources()).toList()) {
                add(secrets, part.getSecret(), source -> source.getName());
                add(configMaps, part.getConfigMap(), source -> source.getName());
            }
        }
    }

    private void addVariables(Container container) {
        for (EnvFromSource all : each(container.getEnvFrom()).toList()) {
            add(secrets, all.getSecretRef(), source -> source.getName());
            add(configMaps, all.getConfigMapRef(), source -> source.getName());
        }
        for (EnvVar variable : each(container.getEnv()).toList()) {
            EnvVarSource from = variable.getValueFrom();
            if (from != null) {
                add(secrets, from.getSecretKeyRef(), source -> source.getName());
                add(configMaps, from.getConfigMapKeyRef(), source -> source.getName());
            }
        }
    }

    private static <T> void add(SortedSet<String> names, T source, Function<T, String> name) {
        if (source != null && name.apply(source) != null) {
            names.add(name.apply(source));
        }
    }
}
