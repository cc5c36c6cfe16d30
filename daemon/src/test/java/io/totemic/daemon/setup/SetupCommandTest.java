/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.config.ClusterConfig;
import io.totemic.config.CorosyncConfParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SetupCommandTest {

    private Path parent;
    private Path directory;
    private ClusterFolders folders;

    @BeforeEach
    void name(@TempDir final Path temporary) {
        parent = temporary;
        directory = parent.resolve("my keepers");
        folders = new ClusterFolders(directory);
    }

    private Map<String, String> contents() throws IOException {
        final Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(directory.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all;
    }

    private List<String> changedBy(final String line) throws IOException {
        final Map<String, String> before = contents();
        Commands.succeed(directory, line);
        final Map<String, String> after = contents();
        after.entrySet().removeAll(before.entrySet());
        return List.copyOf(after.keySet());
    }

    private static String modeOf(final Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void shouldGiveEachFolderOnlyItsOwnSecrets() throws Exception {
        Commands.succeed(directory, "setup A.example.,b c");

        final HostFolder host = folders.host("a.example");
        final Map<String, String> all = contents();
        assertThat(all.values()).containsOnlyOnce(all.get("authority/ca.key"), all.get("hosts/b/tls.key"));
        assertThat(all.get("hosts/b/authkey")).hasSize(256).isEqualTo(all.get("hosts/c/authkey"));
        assertThat(all.get("clients/token"))
                .isEqualTo(all.get("hosts/b/client-tokens"))
                .isNotEqualTo(all.get("operators/token"));
        assertThat(folders.clients().servers())
                .containsExactly("https://a.example:7627", "https://b:7627", "https://c:7627");
        assertThat(ClusterConfig.read(host.config()).orThrow().system().isKeeper())
                .isTrue();
        assertThat(modeOf(directory)).isEqualTo("rwx------");
        assertThat(modeOf(host.clusterKey())).isEqualTo("r--------");
        for (final Path secret : List.of(
                folders.authorityKey(),
                host.key(),
                host.clientTokens(),
                host.operatorTokens(),
                folders.clients().tokenFile())) {
            assertThat(modeOf(secret)).isEqualTo("rw-------");
        }
    }

    @Test
    void shouldNeverOverwrite() throws Exception {
        Files.createDirectory(directory);
        Commands.succeed(directory, "setup a b c");
        final Map<String, String> before = contents();

        final Commands.Result again = Commands.on(directory, "setup d e f");

        assertThat(again.status()).isOne();
        assertThat(again.text()).contains("exists already", "totemic renew");
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "setup a b A, each host once",
        "setup localhost 127.0.0.1, localhost and 127.0.0.1 are the same address",
        "setup https://a b c, without a scheme",
        "setup a:7627, without a scheme or a port",
        "setup ../a, must be the name",
        "setup 10.0.0.256, must be the name",
        "setup 0.0.0.0, must be the name",
        "setup a --port 0, --port is 0",
        "setup a --udp-port 70000, mcastport",
        "setup a --days 0, --days is 0",
        "setup a --days 9000, end before the authority",
        "setup a --also a/b, must be the name",
        "renew, give --directory"
    })
    void shouldLeaveNothingBehindAfterAMistake(final String line, final String hint) {
        final Commands.Result result = Commands.on(directory, line);

        assertThat(result.status()).isOne();
        assertThat(result.text()).contains(hint).doesNotContain("Exception");
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    @Tag("full")
    void shouldRenewOnlyTheCertificatesAndSatisfyAStrictVerifier() throws Exception {
        assumeThat(Path.of("/usr/bin/openssl")).exists();
        Commands.succeed(directory, "setup [fd00::1] --also lb.example --also *.shop.svc");
        final HostFolder host = folders.host("fd00::1");

        assertThat(changedBy("renew --days 30")).containsExactly("hosts/fd00::1/tls.crt", "hosts/fd00::1/tls.key");

        for (final String name :
                List.of("-verify_ip fd00::1", "-verify_hostname lb.example", "-verify_hostname a.shop.svc")) {
            final ProcessBuilder verify = new ProcessBuilder(("/usr/bin/openssl verify -x509_strict -check_ss_sig"
                                    + " -purpose sslserver -auth_level 3 -CAfile clients/ca.crt " + name + " "
                                    + directory.relativize(host.certificate()))
                            .split(" "))
                    .directory(directory.toFile());
            assertThat(Commands.run(verify).text()).endsWith(": OK\n");
        }
    }

    @Test
    void shouldReplaceATokenInTwoStepsAndKeepItsLimitsAndAllOtherLines() throws Exception {
        Commands.succeed(directory, "setup a");
        final Path file = folders.host("a").clientTokens();
        final String old = Files.readString(folders.clients().tokenFile()).strip();
        final String others = "# the teams\na-token-for-billing name=billing write=billing/\n";
        Files.writeString(file, others + old + " name=shop write=shop/");

        assertThat(changedBy("renew --tokens"))
                .containsExactly(
                        "clients/token", "hosts/a/client-tokens", "hosts/a/operator-tokens", "operators/token");
        final String next = Files.readString(folders.clients().tokenFile()).strip() + " name=shop write=shop/\n";
        assertThat(file).hasContent(others + next + old + " name=shop write=shop/ # retired");

        assertThat(changedBy("renew --drop-old-tokens"))
                .containsExactly("hosts/a/client-tokens", "hosts/a/operator-tokens");
        assertThat(file).hasContent(others + next);
        assertThat(changedBy("renew --drop-old-tokens")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--installed-in /opt/shop, /opt/shop/state",
        "--installed-in /etc/shop, /var/lib/totemic",
        "--state-dir /srv/data, /srv/data",
        "--installed-in /opt/shop --state-dir=, ''",
        "--name shop, ''"
    })
    void shouldSayWhereTheDataGoesUnlessThePackageDoes(
            final String options, final String folder, @TempDir final Path other) throws IOException {
        Commands.succeed(other, "setup a " + options);

        final String config = Files.readString(other.resolve("hosts/a/corosync.conf"));
        assertThat(CorosyncConfParser.parse("corosync.conf", config)
                        .orThrow()
                        .system()
                        .stateDir())
                .isEqualTo(folder);
    }
}
