package dev.shardwright.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how the scripts in {@code dev/} get the programs. A local server replaces the download sites, and a script
 * replaces Go.
 */
class KubeBinariesTest {
    private HttpServer sites;
    private String address;
    private byte[] program;
    private byte[] archive;
    private boolean damaged;
    /** If set, the server has only this package and returns 404 for all other downloads. */
    private byte[] condaPackage;

    @TempDir
    private Path work;

    @BeforeEach
    void startSites() throws Exception {
        program = Files.readAllBytes(script("etcd-release/etcd", "echo official"));
        run(Map.of(), "tar", "-czf", work.resolve("archive").toString(), "-C", work.toString(), "etcd-release");
        archive = Files.readAllBytes(work.resolve("archive"));
        sites = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sites.createContext("/", this::answer);
        sites.start();
        address = "http://127.0.0.1:" + sites.getAddress().getPort();
    }

    @AfterEach
    void stopSites() {
        sites.stop(0);
    }

    @Test
    void downloadsOfficialProgramsIfTheirSiteIsAvailable() throws Exception {
        assertThat(build(Map.of("SHARDWRIGHT_SITES", address, "SHARDWRIGHT_CHECKSUMS", "/dev/null")))
                .isZero();
        assertThat(programOutputs()).containsOnly("official");
    }

    /** conda-forge's packages hold several programs each; etcd is not among them. */
    @Test
    void usesCondaForgeAndBuildsEtcdIfTheOfficialSitesAreUnavailable() throws Exception {
        Path go = script("path/go", """
                case $1 in
                  env) echo go1.26.0 ;;
                  list) echo one-package ;;
                  build) while [ "$1" != -o ]; do shift; done; printf '#!/bin/sh\\necho built\\n' >"$2"; chmod +x "$2" ;;
                esac
                """);
        script("packaged/bin/kube-apiserver", "echo packaged");
        script("packaged/bin/kubectl", "echo packaged");
        run(Map.of(), "tar", "--zstd", "-cf", work + "/pkg-kubernetes.tar.zst", "-C", work + "/packaged", "bin");
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream entries = new ZipOutputStream(zip)) {
            entries.putNextEntry(new ZipEntry("pkg-kubernetes.tar.zst"));
            entries.write(Files.readAllBytes(work.resolve("pkg-kubernetes.tar.zst")));
        }
        condaPackage = zip.toByteArray();
        String platform = System.getProperty("os.arch").equals("amd64") ? "linux-64" : "linux-aarch64";
        Path checksums = Files.writeString(
                work.resolve("checksums"),
                sha256(condaPackage) + "  conda.anaconda.org/conda-forge/" + platform + "/kubernetes-1.conda\n");
        assertThat(build(Map.of(
                        "SHARDWRIGHT_SITES",
                        address,
                        "SHARDWRIGHT_CHECKSUMS",
                        checksums.toString(),
                        "PATH",
                        go.getParent() + ":" + System.getenv("PATH"))))
                .isZero();
        assertThat(programOutputs()).containsExactly("built", "packaged", "packaged");
    }

    /** The checksum of this etcd differs from the checksum in the repository. */
    @Test
    void rejectsEtcdWithAWrongChecksum() throws Exception {
        assertThat(build(Map.of("SHARDWRIGHT_SITES", address))).isNotZero();
        try (Stream<Path> files = Files.walk(work.resolve("cache"))) {
            assertThat(files.map(file -> file.getFileName().toString())).doesNotContain("etcd");
        }
    }

    @Test
    void downloadsKindAndKubectlOnAMachineThatHasOnlyDocker() throws Exception {
        assertThat(kindTools()).isZero();

        assertThat(List.of("kind", "kubectl")).allSatisfy(name -> assertThat(work.resolve("cache/kind/bin/" + name))
                .isExecutable()
                .hasBinaryContent(program));
    }

    @Test
    void rejectsKindWithAWrongChecksum() throws Exception {
        damaged = true;

        assertThat(kindTools()).isNotZero();

        assertThat(work.resolve("log")).content().contains("downloading kind");
        assertThat(work.resolve("cache/kind/bin/kind")).doesNotExist();
    }

    /** Runs {@code dev/kind/cluster tools} with a PATH without kind, kubectl and Go, even if this machine has them. */
    private int kindTools() throws Exception {
        String path = script("path/docker", "true").getParent().toString();
        run(
                Map.of(),
                "bash",
                "-c",
                "ln -s $(type -P basename chmod curl date dirname mkdir mv sed sha256sum shasum tr uname) \"$0\"",
                path);
        return run(Map.of("SHARDWRIGHT_SITES", address, "PATH", path), "dev/kind/cluster", "tools");
    }

    private int build(Map<String, String> environment) throws Exception {
        List<String> command = new ArrayList<>(List.of("dev/cluster", "build"));
        command.addAll(KubeBinaries.PROGRAMS);
        return run(environment, command.toArray(String[]::new));
    }

    /** Runs each program in the folder that the tests use, and returns the outputs. */
    private List<String> programOutputs() throws Exception {
        Path folder;
        try (Stream<Path> folders = Files.list(work.resolve("cache"))) {
            folder = folders.filter(f -> f.getFileName().toString().startsWith("kube-v"))
                    .findAny()
                    .orElseThrow();
        }
        List<String> printed = new ArrayList<>();
        for (String name : KubeBinaries.PROGRAMS) {
            Process process = new ProcessBuilder(folder.resolve(name).toString()).start();
            printed.add(new String(process.getInputStream().readAllBytes(), UTF_8).strip());
        }
        return printed;
    }

    private Path script(String name, String text) throws IOException {
        Path file = work.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private int run(Map<String, String> environment, String... command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("SHARDWRIGHT_CACHE", work.resolve("cache").toString());
        builder.environment().put("SHARDWRIGHT_LOG", work.resolve("log").toString());
        builder.environment().putAll(environment);
        Process process = builder.start();
        System.out.println(new String(process.getInputStream().readAllBytes(), UTF_8));
        return process.waitFor();
    }

    private void answer(HttpExchange request) throws IOException {
        String path = request.getRequestURI().getPath();
        byte[] file = path.endsWith(".conda") ? condaPackage : path.contains(".tar.gz") ? archive : program;
        byte[] body = path.contains(".sha256") ? sha256(file).getBytes(UTF_8) : damaged ? new byte[1] : file;
        try (request) {
            if (condaPackage != null && !path.endsWith(".conda")) {
                request.sendResponseHeaders(404, -1);
                return;
            }
            request.sendResponseHeaders(200, body.length);
            request.getResponseBody().write(body);
        }
    }

    private static String sha256(byte[] file) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
