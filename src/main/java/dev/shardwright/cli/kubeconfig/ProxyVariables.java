package dev.shardwright.cli.kubeconfig;

import io.fabric8.kubernetes.client.utils.IpAddressMatcher;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads HTTPS_PROXY, HTTP_PROXY and NO_PROXY as kubectl does. The library would send requests for localhost to the
 * proxy, and fails on a * or a space in NO_PROXY.
 */
record ProxyVariables(Map<String, String> environment) {
    private static final String LOOPBACK = "127.0.0.0/8,::1,";
    private static final Pattern IP_ADDRESS = Pattern.compile("(\\d+([.]\\d+){3}|[\\da-f]*(:[\\da-f.]*){2,})(/\\d+)?");

    /** Returns the URL of the proxy for a server, with a scheme and a port. It is empty for a direct connection. */
    Optional<String> proxyFor(String server) {
        Address target = Address.of(server.toLowerCase(Locale.ROOT), "https");
        String proxy = variable(target.scheme().equals("http") ? "HTTP_PROXY" : "HTTPS_PROXY");
        if (proxy.isEmpty() || isExcluded(target)) {
            return Optional.empty();
        }
        Address address = Address.of(proxy, "http");
        return Optional.of(address.scheme() + "://" + address.login() + address.host() + ":" + address.portOrDefault());
    }

    private boolean isExcluded(Address target) {
        String entries = LOOPBACK + variable("NO_PROXY").toLowerCase(Locale.ROOT);
        return target.host().equals("localhost")
                || Stream.of(entries.split(",", -1)).anyMatch(entry -> matches(entry.strip(), target));
    }

    private static boolean matches(String entry, Address target) {
        if (entry.equals("*")) {
            return true;
        }
        if (IP_ADDRESS.matcher(entry).matches()) {
            return contains(entry, target.host().replaceAll("[\\[\\]]", ""));
        }
        Address excluded = Address.of(entry.replaceFirst("^[*][.]", "."), "");
        String name = excluded.host();
        return !name.isEmpty()
                && (excluded.port().isEmpty() || excluded.port().equals(target.portOrDefault()))
                && (target.host().equals(name) || target.host().endsWith(name.startsWith(".") ? name : "." + name));
    }

    private static boolean contains(String range, String host) {
        try {
            return IP_ADDRESS.matcher(host).matches() && new IpAddressMatcher(range).matches(host);
        } catch (IllegalArgumentException e) {
            // kubectl also skips an entry that is not valid.
            return false;
        }
    }

    private String variable(String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
    }

    /** The start of a URL, in which each part can be absent. */
    private record Address(String scheme, String login, String host, String port) {
        private static final Pattern PARTS =
                Pattern.compile("(?:(\\w+)://)?([^/]*@|)(\\[[^]]*]|[^:/]*):?(\\d*).*", Pattern.DOTALL);

        static Address of(String text, String defaultScheme) {
            Matcher parts = PARTS.matcher(text);
            if (!parts.matches()) {
                throw new IllegalStateException("each text has these parts");
            }
            String scheme = parts.group(1) == null ? defaultScheme : parts.group(1);
            return new Address(scheme, parts.group(2), parts.group(3), parts.group(4));
        }

        String portOrDefault() {
            if (!port.isEmpty()) {
                return port;
            }
            return switch (scheme) {
                case "http" -> "80";
                case "https" -> "443";
                default -> "1080";
            };
        }
    }
}
