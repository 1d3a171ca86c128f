package dev.shardwright.base.kubernetes.pods;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.pods.TlsPolicy.KeyType;
import dev.shardwright.base.kubernetes.pods.TlsPolicy.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the TLS versions and ciphers in the spec of a cluster. The operator and a takeover both use it. */
public final class TlsSpecCheck {
    private TlsSpecCheck() {}

    /** The problems that a spec has whatever runs now. */
    public static List<String> problems(ElasticClusterSpec spec) {
        List<Port> ports = spec.http().tls().enabled() ? List.of(Port.values()) : List.of(Port.TRANSPORT);
        List<String> defects = new ArrayList<>();
        for (NodePool pool : spec.nodePools()) {
            for (Port port : ports) {
                TlsPolicy.of(port, spec, pool)
                        .defect()
                        .ifPresent(defect -> defects.add(place(pool, defect.setting()) + defect.message()));
            }
        }
        return defects.isEmpty()
                ? betweenPools(spec).or(() -> ofOwnCertificate(spec)).stream().toList()
                : defects.stream().distinct().toList();
    }

    /** Whether all nodes of the spec, and those with these other policies, can connect if their certificate has an RSA key. */
    public static boolean allowsRsa(ElasticClusterSpec spec, List<TlsPolicy> others) {
        List<TlsPolicy> all = Stream.concat(
                        spec.nodePools().stream().map(pool -> TlsPolicy.of(Port.TRANSPORT, spec, pool)),
                        others.stream())
                .distinct()
                .toList();
        return all.stream().allMatch(one -> all.stream().allMatch(other -> one.connectsTo(other, KeyType.RSA)));
    }

    private static Optional<String> ofOwnCertificate(ElasticClusterSpec spec) {
        return spec.transport().tls().secretName() == null || allowsRsa(spec, List.of())
                ? Optional.empty()
                : Optional.of(
                        "spec.transport.tls.secretName: your certificate can get an RSA key without a restart, and"
                                + " the nodes share no cipher for that. Add TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 to "
                                + Port.TRANSPORT.ciphersSetting());
    }

    private static Optional<String> betweenPools(ElasticClusterSpec spec) {
        for (NodePool pool : spec.nodePools()) {
            if (!setsTransport(pool)) {
                continue;
            }
            TlsPolicy own = TlsPolicy.of(Port.TRANSPORT, spec, pool);
            for (NodePool other : spec.nodePools()) {
                if (!own.connectsTo(TlsPolicy.of(Port.TRANSPORT, spec, other), KeyType.EC)) {
                    return Optional.of(placeIn(pool) + "with these TLS versions and ciphers for transport, its nodes"
                            + " could not connect to those of the pool " + other.name() + ". Set "
                            + Port.TRANSPORT.versionsSetting() + " and cipher_suites only in spec.config");
                }
            }
        }
        return Optional.empty();
    }

    /** The field in which a user changes the transport policy of a pool, as the beginning of a message. */
    public static String placeOfTransport(NodePool pool) {
        return setsTransport(pool) ? placeIn(pool) : "spec.config: ";
    }

    private static boolean setsTransport(NodePool pool) {
        return Stream.of(Port.TRANSPORT.versionsSetting(), Port.TRANSPORT.ciphersSetting())
                .anyMatch(YmlSettings.flatten(pool.config())::containsKey);
    }

    private static String place(NodePool pool, String setting) {
        return YmlSettings.flatten(pool.config()).containsKey(setting) ? placeIn(pool) : "spec.config: ";
    }

    private static String placeIn(NodePool pool) {
        return "spec.nodePools[" + pool.name() + "].config: ";
    }
}
