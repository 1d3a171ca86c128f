package dev.shardwright.apiserver.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.fakes.ExecutableFile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes kubeconfigs for users with all rights. Their names contain a new namespace, which finds them in the audit log. */
public final class Logins implements AutoCloseable {
    private final ApiServer server = ApiServer.shared();
    private final String namespace = server.newNamespace();
    private final List<Process> gateways = new ArrayList<>();
    private final Path folder;
    private final JsonNode admin;
    private final Tunnel tunnel;

    public Logins(Path folder) throws IOException {
        this.folder = folder;
        admin = new YAMLMapper()
                .readTree(server.kubectl("config", "view", "--raw").output());
        tunnel = new Tunnel(port());
        server.client().resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: logins-%1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
                subjects: [{kind: Group, name: "system:serviceaccounts:%1$s"}, {kind: User, name: %1$s}]
                """.formatted(namespace)).create();
        server.awaitRight(namespace, "list", Pod.class, namespace);
    }

    public String namespace() {
        return namespace;
    }

    public int port() {
        return URI.create(admin.at("/clusters/0/cluster/server").asText()).getPort();
    }

    /** The fields of a cluster that leads to the API server. */
    public String cluster() {
        return clusterAt("127.0.0.1:" + port());
    }

    public String clusterAt(String address) {
        return "server: 'https://" + address + "', certificate-authority: " + authority();
    }

    /** The file with the certificate of the API server. */
    public String authority() {
        return admin.at("/clusters/0/cluster/certificate-authority").asText();
    }

    /** The fields of a cluster whose address leads to the API server only through its proxy. */
    public String clusterBehindProxy() {
        String address = "127.0.0.1:" + tunnel.port();
        return clusterAt(address) + ", proxy-url: 'http://" + address + "'";
    }

    /** The fields of a cluster that a gateway serves below a path. The gateway logs in as this service account. */
    public String clusterBelowPath(String account) throws IOException {
        Path file = write("gateway", cluster(), "token: " + token(account));
        Process gateway = command(file.toString(), "proxy", "--port=0", "--api-prefix=/k8s/clusters/c-abc/")
                .start();
        gateways.add(gateway);
        String line = gateway.inputReader().readLine();
        return "server: 'http://" + line.substring(line.lastIndexOf(' ') + 1) + "/k8s/clusters/c-abc'";
    }

    /** The user name of a service account. */
    public String user(String account) {
        return ApiServer.user(namespace, account);
    }

    /** Creates a service account, and returns its token. */
    public String token(String account) {
        var accounts = server.client().serviceAccounts().inNamespace(namespace);
        accounts.resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName(account)
                        .endMetadata()
                        .build())
                .create();
        return accounts.withName(account).tokenRequest().getStatus().getToken();
    }

    /** The fields of the user kubeapitest. The API server accepts no other client certificate. */
    public String certificate() throws IOException {
        Files.copy(Path.of(admin.at("/users/0/user/client-certificate").asText()), folder.resolve("user.crt"));
        // A relative path begins at the kubeconfig.
        return "client-certificate: user.crt, client-key: "
                + admin.at("/users/0/user/client-key").asText();
    }

    /** The fields of a user whose login is this script. In it, {@code answer TOKEN} prints the credential. */
    public String program(String name, String script) throws IOException {
        Path program = folder.resolve(name + ".sh");
        ExecutableFile.write(program, """
                #!/bin/sh
                answer() {
                    printf '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s"}}' "$1"
                }
                """ + script);
        return "exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: IfAvailable,"
                + " provideClusterInfo: " + script.contains("KUBERNETES_EXEC_INFO") + ", command: " + program + "}";
    }

    /** Writes a kubeconfig in which the cluster, the user and the current context have the name of the file. */
    public Path write(String name, String cluster, String user) {
        try {
            return Files.writeString(folder.resolve(name), """
                    apiVersion: v1
                    kind: Config
                    current-context: %1$s
                    clusters: [{name: %1$s, cluster: {%2$s}}]
                    users: [{name: %1$s, user: {%3$s}}]
                    contexts: [{name: %1$s, context: {cluster: %1$s, user: %1$s, namespace: %4$s}}]
                    """.formatted(name, cluster, user, namespace));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Prepares kubectl with this KUBECONFIG, and without the variables of whoever runs the tests. */
    public ProcessBuilder command(String kubeconfig, String... arguments) {
        ProcessBuilder command = server.command(KubeBinaries.folder().resolve("kubectl"), arguments)
                .directory(folder.toFile());
        command.environment().clear();
        command.environment().put("PATH", folder + ":" + KubeBinaries.folder() + ":/usr/bin:/bin");
        command.environment().put("KUBECONFIG", kubeconfig);
        command.environment().put("HOME", folder.toString());
        command.environment().put("TMPDIR", folder.toString());
        return command;
    }

    @Override
    public void close() throws IOException {
        gateways.forEach(Process::destroy);
        tunnel.close();
    }
}
