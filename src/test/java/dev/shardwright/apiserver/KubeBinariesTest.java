package dev.shardwright.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.shardwright.scripts.ScriptRunner;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the scripts in {@code dev/} get the programs. A local server replaces the download sites, and scripts
 * replace Go and micromamba.
 */
class KubeBinariesTest {
    private HttpServer sites;
    private byte[] program;
    private byte[] archive;
    private boolean damaged;
    private boolean unavailable;
    private ScriptRunner scripts;

    @TempDir
    private Path work;

    @BeforeEach
    void startSites() throws Exception {
        scripts = new ScriptRunner(work);
        program = Files.readAllBytes(scripts.script("etcd-release/etcd", "echo official"));
        scripts.run("tar", "-czf", work.resolve("archive").toString(), "-C", work.toString(), "etcd-release");
        archive = Files.readAllBytes(work.resolve("archive"));
        sites = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sites.createContext("/", this::answer);
        sites.start();
        scripts.set(
                "SHARDWRIGHT_SITES", "http://127.0.0.1:" + sites.getAddress().getPort());
    }

    @AfterEach
    void stopSites() {
        sites.stop(0);
    }

    @Test
    void downloadsOfficialProgramsIfTheirSiteIsAvailable() throws Exception {
        scripts.set("SHARDWRIGHT_CHECKSUMS", "/dev/null");
        assertThat(build()).isZero();
        assertThat(programOutputs()).containsOnly("official");
    }

    /** conda-forge's packages hold several programs each. */
    @Test
    void usesCondaForgeAndCompilesNothingIfTheOfficialSitesAreUnavailable() throws Exception {
        unavailable = true;
        scripts.program("go", "exit 1");
        scripts.program("micromamba", """
                case $* in
                  *--channel\\ conda-forge*kubernetes-server=1.*kubernetes-client=1.*) names="kube-apiserver kubectl" ;;
                  *--channel\\ conda-forge*etcd=3.*) names=etcd ;;
                  *) exit 1 ;;
                esac
                while [ "$1" != --prefix ]; do shift; done
                mkdir -p "$2/bin"
                for name in $names; do printf '#!/bin/sh\\necho packaged\\n' >"$2/bin/$name"; done
                """);
        assertThat(build()).isZero();
        assertThat(programOutputs()).containsExactly("packaged", "packaged", "packaged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEarlierApiServerReplacesNoOtherProgram(boolean fromCondaForge) throws Exception {
        unavailable = fromCondaForge;
        scripts.program("micromamba", """
                case $* in *kubernetes-server=1.29.4) ;; *) exit 1 ;; esac
                while [ "$1" != --prefix ]; do shift; done
                mkdir -p "$2/bin"
                touch "$2/bin/kube-apiserver" "$2/bin/kube-scheduler"
                """);
        assertThat(scripts.run("dev/cluster", "build", "kube-apiserver-v1.29.4").code())
                .isZero();
        try (Stream<Path> files = Files.walk(work.resolve("cache"))) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(Files::isExecutable)
                            .map(file -> file.getFileName().toString()))
                    .containsExactly("kube-apiserver-v1.29.4");
        }
    }

    /** The checksum of this etcd differs from the checksum in the repository. */
    @Test
    void rejectsEtcdWithAWrongChecksum() throws Exception {
        assertThat(build()).isNotZero();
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
    void doesNotUseAnotherVersionOfKind() throws Exception {
        scripts.program("kind", "echo kind v0.20.0 go1.20.4 linux/amd64");

        assertThat(kindTools()).isZero();

        assertThat(work.resolve("cache/kind/bin/kind")).hasBinaryContent(program);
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
        return scripts.program("docker", "true")
                .onlyPrograms("basename chmod curl date dirname mkdir mv sed sha256sum tr uname".split(" ", -1))
                .run("dev/kind/cluster", "tools")
                .code();
    }

    private int build() throws Exception {
        List<String> command = new ArrayList<>(List.of("dev/cluster", "build"));
        command.addAll(KubeBinaries.PROGRAMS);
        return scripts.run(command.toArray(String[]::new)).code();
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

    private void answer(HttpExchange request) throws IOException {
        String path = request.getRequestURI().getPath();
        byte[] file = path.contains(".tar.gz") ? archive : program;
        byte[] body = path.contains(".sha256") ? sha256(file).getBytes(UTF_8) : damaged ? new byte[1] : file;
        try (request) {
            if (unavailable) {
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
