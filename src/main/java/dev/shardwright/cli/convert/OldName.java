package dev.shardwright.cli.convert;

import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.convert.draft.OldPods;
import dev.shardwright.cli.convert.source.Input;
import dev.shardwright.cli.convert.source.SourceObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Service or a Secret that goes with the old pods.
 *
 * @param isUnique whether no other object has this name. The Service of a chart shares it with labels and containers
 */
record OldName(String name, String namespace, boolean isUnique, String advice) {
    /** What comes before a host: a scheme, a login, or an option or setting for an address. */
    private static final String BEFORE_HOST = "(?://|@|(?i:host|server|url|address)(?i:s|name)?[\"']?[ =:]+[\"'\\[]*)";

    static List<OldName> of(OldPods pods) {
        SourceObject old = pods.document().source();
        String service = pods.isKibana() ? KibanaNames.service(pods.name()) : Names.httpService(pods.name());
        Map<String, OldName> names = new LinkedHashMap<>();
        pods.services()
                .forEach(name -> names.put(name, new OldName(name, old.namespace(), false, service(name, service))));
        if (!pods.document().peek().path("apiVersion").asText().contains(".k8s.elastic.co/")) {
            return List.copyOf(names.values());
        }
        String prefix = old.name() + (pods.isKibana() ? "-kb-" : "-es-");
        String certificates =
                pods.isKibana() ? KibanaNames.httpCertificates(pods.name()) : Names.httpCertificates(pods.name());
        Map<String, String> ofEck = new LinkedHashMap<>();
        ofEck.put("http", service(prefix + "http", service));
        Stream.of("http-certs-public", "http-certs-internal", "http-ca-internal")
                .forEach(suffix -> ofEck.put(suffix, secret(prefix + suffix, "ca.crt of " + certificates)));
        if (!pods.isKibana()) {
            ofEck.put("internal-http", service(prefix + "internal-http", service));
            ofEck.put("transport", service(prefix + "transport", Names.nodesService(pods.name())));
            String login =
                    "the key password of " + Names.elasticUser(pods.name()) + ", or the Secret of an ElasticUser";
            ofEck.put("elastic-user", secret(prefix + "elastic-user", login));
        }
        ofEck.forEach((suffix, advice) ->
                names.put(prefix + suffix, new OldName(prefix + suffix, old.namespace(), true, advice)));
        return List.copyOf(names.values());
    }

    private static String service(String old, String next) {
        return "it names the old Service " + old + ", so it does not reach the new pods. Change it to " + next;
    }

    private static String secret(String old, String next) {
        return "it names the old Secret " + old + ", which ECK deletes with its resource. Use " + next;
    }

    /** Whether a text of this namespace has the name as a word, or as the first part of a name in the DNS of Kubernetes. */
    boolean isWordOf(String text, String from) {
        return isIn(text, from, "(?<![\\w.-])", "");
    }

    /** Whether it has the name as the host of an address. */
    boolean isHostIn(String text, String from) {
        return isIn(text, from, BEFORE_HOST, "")
                || isIn(text, from, "(?<![\\w./-])", "(?=:\\d{2,5}(?![\\w.-]))")
                || isIn(text, from, "(?<![\\w./-])", "(?<=[.]svc|[.]local)");
    }

    private boolean isIn(String text, String from, String before, String after) {
        String host = Pattern.quote(name) + "(?:[.]([\\w-]+)(?:[.]svc(?:[.][\\w-]+)*+)?+)?+(?![\\w-]|[.]\\w)";
        return text.contains(name)
                && Pattern.compile(before + host + after)
                        .matcher(text)
                        .results()
                        .anyMatch(match -> Input.mayBeSame(namespace, namespaceOf(match, from)));
    }

    private static String namespaceOf(MatchResult host, String otherwise) {
        return host.group(1) == null ? otherwise : host.group(1);
    }
}
