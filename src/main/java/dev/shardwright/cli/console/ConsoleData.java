package dev.shardwright.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.OwnKind;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what the pages show. A page names a kind and a few names, never a path or a selector, so it gets nothing else: our resources,
 * their events, and the columns that kubectl prints for the pods and volume claims of a cluster.
 *
 * @param socket that of kubectl proxy, in a folder that only the user can open
 */
record ConsoleData(Path socket) {
    private static final Pattern NAME = Pattern.compile("([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?");
    private static final String JSON = "application/json";
    private static final String TABLE = JSON + ";as=Table;v=v1;g=meta.k8s.io";
    private static final String END_OF_HEADERS = "\r\n\r\n";

    /** An answer for the browser. */
    @SuppressWarnings("ArrayRecordComponent") // It is passed on, and never compared.
    record Page(int status, String type, byte[] body) {
        static Page text(int status, String text) {
            return new Page(status, "text/plain; charset=utf-8", text.getBytes(UTF_8));
        }

        static Page notFound() {
            return text(404, "not found");
        }
    }

    Page read(String plural, Map<String, String> query) throws IOException {
        String namespace = query.getOrDefault("namespace", "");
        String name = query.getOrDefault("name", "");
        if (!NAME.matcher(namespace).matches() || !NAME.matcher(name).matches()) {
            return Page.notFound();
        }
        String place = (namespace.isEmpty() ? "" : "namespaces/" + namespace + "/") + plural;
        if (Stream.of(OwnKind.values()).anyMatch(kind -> kind.plural().equals(plural))) {
            return get(
                    "/apis/" + OwnKind.API_VERSION + "/" + place + (name.isEmpty() ? "?resourceVersion=0" : "/" + name),
                    JSON);
        }
        if (plural.equals("events")) {
            String about = OwnKind.called(query.getOrDefault("kind", ""))
                    .map(kind -> ",involvedObject.kind=" + kind + ",involvedObject.name=" + name)
                    .orElse("");
            return get(
                    "/api/v1/" + place + "?limit=1000&fieldSelector="
                            + UrlText.of("involvedObject.apiVersion=" + OwnKind.API_VERSION + about),
                    JSON);
        }
        if (List.of("pods", "persistentvolumeclaims").contains(plural) && !name.isEmpty()) {
            String labels = "app.kubernetes.io/managed-by=" + Names.OPERATOR + "," + Labels.CLUSTER + "=" + name;
            return get("/api/v1/" + place + "?includeObject=None&labelSelector=" + UrlText.of(labels), TABLE);
        }
        return Page.notFound();
    }

    /** The HTTP clients of Java cannot use such a socket. In HTTP/1.0, the body is all that follows the headers. */
    private Page get(String path, String accept) throws IOException {
        byte[] answer;
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Channels.newOutputStream(channel)
                    .write(("GET " + path + " HTTP/1.0\r\nHost: localhost\r\nAccept: " + accept + END_OF_HEADERS)
                            .getBytes(UTF_8));
            answer = Channels.newInputStream(channel).readAllBytes();
        }
        String text = new String(answer, UTF_8);
        int end = text.indexOf(END_OF_HEADERS);
        if (end < 0) {
            throw new IOException("kubectl has not answered");
        }
        return new Page(
                Integer.parseInt(text.split(" ", 3)[1]),
                JSON,
                text.substring(end + END_OF_HEADERS.length()).getBytes(UTF_8));
    }
}
