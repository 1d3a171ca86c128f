package dev.shardwright.e2e.users;

import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.TestNamespace;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Real clients on this host that have only the Secret of an ElasticUser. The host cannot resolve the names of Services, so
 * they connect to the address of a Service, and verify the name in the Secret.
 */
record StrictClients(TestNamespace namespace, Path folder) {
    static final List<String> ALL = List.of("curl", "openssl", "python", "node");

    private static final String SCRIPT = """
            cd "$1" && host=$2 port=$3 ip=$4 login=$(printf %s "$(<username):$(<password)" | base64 -w0)
            path=/_security/_authenticate
            curl -sf -m 20 -o /dev/null --noproxy '*' --cacert ca.crt --connect-to "::$ip:" \\
              -H "Authorization: Basic $login" "$(<url)$path" && echo curl
            openssl s_client -connect "$ip:$port" -verify_hostname "$host" -verify_return_error -CAfile ca.crt \\
              -no-CApath -no-CAstore </dev/null >/dev/null 2>&1 && echo openssl
            python3 - "$host" "$port" "$ip" "$login" "$path" 2>/dev/null <<'END' && echo python
            import socket, ssl, sys
            host, port, ip, login, path = sys.argv[1:]
            context = ssl.create_default_context(cafile="ca.crt")
            context.verify_flags = ssl.VERIFY_DEFAULT
            tls = context.wrap_socket(socket.create_connection((ip, int(port)), 20), server_hostname=host)
            tls.sendall(f"GET {path} HTTP/1.1\\r\\nHost: {host}\\r\\nAuthorization: Basic {login}\\r\\n\\r\\n".encode())
            sys.exit(b" 200 " not in tls.recv(20))
            END
            node - "$host" "$port" "$ip" "$login" "$path" 2>/dev/null <<'END' && echo node
            const [servername, port, host, login, path] = process.argv.slice(2);
            const ca = require("fs").readFileSync("ca.crt");
            require("https").get({servername, port, host, path, ca, headers: {Authorization: `Basic ${login}`}},
              answer => process.exit(answer.statusCode === 200 ? 0 : 1));
            END
            true
            """;

    StrictClients {
        LocalKubernetes.requireRoutesToPods();
    }

    /** The clients that can log in. */
    List<String> thatConnect(String secret, String service) throws IOException {
        for (String key : List.of("url", "username", "password", "ca.crt")) {
            Files.writeString(folder.resolve(key), namespace.secret(secret, key));
        }
        URI url = URI.create(namespace.secret(secret, "url"));
        String ip = namespace
                .client()
                .services()
                .inNamespace(namespace.name())
                .withName(service)
                .require()
                .getSpec()
                .getClusterIP();
        return Command.run("bash", "-c", SCRIPT, "clients", folder.toString(), url.getHost(), "" + url.getPort(), ip)
                .lines()
                .toList();
    }
}
