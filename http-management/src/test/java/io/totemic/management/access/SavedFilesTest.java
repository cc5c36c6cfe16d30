/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.client.TotemicClient;
import io.totemic.client.credentials.PemBlock;
import io.totemic.journal.ServedCertificate;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates and keys from openssl, as editors save them and as people join them. */
@Tag("full")
final class SavedFilesTest {
    private static final String BOM = "\uFEFF";

    @TempDir
    static Path folder;

    private static String root;
    private static String middle;
    private static String leaf;
    private static String key;

    @BeforeAll
    static void certify() throws Exception {
        assumeThat(Path.of("/usr/bin/openssl")).exists();
        root = make("root", "ed25519");
        middle = make("middle", "ed25519 -CA root.crt -CAkey root.key");
        leaf = make("leaf", "ec -pkeyopt ec_paramgen_curve:P-256 -CA middle.crt -CAkey middle.key -days 100");
        key = Files.readString(folder.resolve("leaf.key"));
    }

    private static String make(final String name, final String how) throws Exception {
        openssl("req -x509 -nodes -subj /CN=%1$s -keyout %1$s.key -out %1$s.crt -newkey %2$s".formatted(name, how));
        return Files.readString(folder.resolve(name + ".crt"));
    }

    private static byte[] openssl(final String arguments) throws Exception {
        final Process process = new ProcessBuilder(("/usr/bin/openssl " + arguments).split(" "))
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        final byte[] output = process.getInputStream().readAllBytes();
        assertThat(process.waitFor()).as(arguments).isZero();
        return output;
    }

    private static Path file(final byte[] content) throws IOException {
        return Files.write(Files.createTempFile(folder, "", ".pem"), content);
    }

    private static Path file(final String text) throws IOException {
        return file(text.getBytes(UTF_8));
    }

    private static List<String> chainOf(final String certificates, final String privateKey) throws IOException {
        return CertifiedKey.read(file(certificates), file(privateKey)).chain().stream()
                .map(CertifiedKey::nameOf)
                .toList();
    }

    static List<byte[]> bothCertificates() throws Exception {
        final String both = leaf + middle;
        final List<byte[]> all = new ArrayList<>();
        Stream.of(
                        BOM + both,
                        leaf + BOM + middle,
                        leaf.strip() + middle.strip(),
                        BOM + leaf.strip() + BOM + middle,
                        both.replace("\n", "\r\n"),
                        both.replace("\n", "\r"),
                        both.replace("\n", " "),
                        both.replace("\n", "\\n"),
                        both.replace("\n", "\u00A0\n"),
                        both.indent(4),
                        "# Z\u00fcrich\n" + leaf + root.replaceAll("(?m)^", "# ") + middle,
                        key + leaf + leaf + middle,
                        new String(openssl("x509 -text -in leaf.crt"), UTF_8) + middle)
                .forEach(text -> all.add(text.getBytes(UTF_8)));
        all.add(both.getBytes(StandardCharsets.UTF_16));
        all.add((BOM + both).getBytes(StandardCharsets.UTF_16LE));
        all.add((leaf + middle.replaceAll("(?s)(.)", "$1\0")).getBytes(UTF_8));
        all.add(openssl("crl2pkcs7 -nocrl -certfile leaf.crt -certfile middle.crt"));
        all.add(openssl("crl2pkcs7 -nocrl -certfile leaf.crt -certfile middle.crt -outform DER"));
        return all;
    }

    @ParameterizedTest
    @MethodSource("bothCertificates")
    void shouldFindBothCertificatesAsANodeAndAsAClient(final byte[] content) throws Exception {
        final Path file = file(content);

        assertThat(PemFiles.certificates(file))
                .extracting(CertifiedKey::nameOf)
                .containsExactly("CN=leaf", "CN=middle");
        assertThat(PemFiles.authorities(file).getAcceptedIssuers()).hasSize(2);
        assertThatCode(() -> TotemicClient.builder("https://127.0.0.1:1").caFile(file))
                .doesNotThrowAnyException();
    }

    static List<String> damagedCertificates() {
        return List.of(
                middle.substring(1),
                middle.replace("-----", "\u2014\u2013"),
                middle.substring(0, 100),
                middle.substring(0, 100) + root,
                middle.replaceFirst("\nMII", "\nMI*"),
                middle.replaceFirst("\n.{64}\n", "\n"),
                middle.replace("CERTIFICATE", "CERTIFICATE REQUEST"));
    }

    @ParameterizedTest
    @MethodSource("damagedCertificates")
    void shouldNameTheLineOfABlockThatItCannotUse(final String second) throws Exception {
        final Path file = file(leaf + second);
        final String start = file + ": line " + (leaf.lines().count() + 1) + ": ";

        assertThatThrownBy(() -> PemFiles.certificates(file)).hasMessageStartingWith(start);
        assertThatThrownBy(() -> TotemicClient.builder("https://127.0.0.1:1").caFile(file))
                .hasMessageStartingWith(start);
    }

    @Test
    void shouldPutAChainInOrderAndReportWhatIsNoPartOfIt() throws Exception {
        for (final String chain : List.of(leaf + root + middle, root + middle + leaf, leaf + leaf + middle + root)) {
            assertThat(chainOf(chain, BOM + key)).containsExactly("CN=leaf", "CN=middle", "CN=root");
        }
        assertThatThrownBy(() -> chainOf(leaf + root, key))
                .hasMessageContainingAll("CN=root is no part of the chain", "add the certificate of CN=middle");
    }

    @Test
    void shouldReadTheKindsOfKeysThatOpensslWrites() throws Exception {
        final String traditional = new String(openssl("ec -in leaf.key"), UTF_8);
        final String parameters = new String(openssl("ecparam -name prime256v1"), UTF_8);
        assertThat(chainOf(leaf, parameters + traditional)).containsExactly("CN=leaf");
        for (final String locked : List.of("ec", "pkey")) {
            final String text = new String(openssl(locked + " -in leaf.key -aes128 -passout pass:secret"), UTF_8);
            assertThatThrownBy(() -> chainOf(leaf, text)).hasMessageEndingWith("without a password");
        }
        assertThatThrownBy(() -> chainOf(leaf, key + key)).hasMessageContaining("a second private key");
        assertThat(chainOf(make("pss", "rsa-pss"), Files.readString(folder.resolve("pss.key"))))
                .containsExactly("CN=pss");
    }

    @Test
    void shouldWarnBeforeTheCertificateExpiresAndOfFilesThatItCannotUse() throws Exception {
        final Path certificate = file(leaf);
        final TlsEngines engines =
                new TlsEngines(new HttpsSettings("127.0.0.1", 0, certificate, file(key), Optional.empty()));
        final Instant end = PemFiles.certificates(certificate)[0].getNotAfter().toInstant();
        final Instant early = end.minus(Duration.ofDays(21));

        assertThat(engines.look(early)).isEqualTo(new ServedCertificate(end, false, List.of()));
        assertThat(engines.look(end.minus(Duration.ofDays(19)))).satisfies(soon -> {
            assertThat(soon.isExpiring()).isTrue();
            assertThat(soon.warnings()).singleElement().asString().contains(certificate + " expires at " + end);
        });
        assertThat(engines.look(end.plusSeconds(1)).warnings())
                .singleElement()
                .asString()
                .contains("expired at");
        assertThat(engines.look(end.minus(Duration.ofDays(101))).warnings())
                .singleElement()
                .asString()
                .contains("clock");
        Files.writeString(certificate, root);
        assertThat(engines.look(early).warnings()).isEmpty();
        assertThat(engines.look(early).warnings()).singleElement().asString().contains("would not start again");
        Files.writeString(certificate, leaf);
        assertThat(engines.look(early).warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC -pkeyopt ec_paramgen_curve:P-256"})
    void shouldReadAUsualKeyWithoutLoadingBouncyCastle(final String algorithm) throws Exception {
        final Path saved = file(openssl("genpkey -algorithm " + algorithm));
        final URL[] ours = Stream.of(PemFiles.class, PemBlock.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader without = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
            final Object read = without.loadClass(PemFiles.class.getName())
                    .getMethod("key", Path.class)
                    .invoke(null, saved);
            assertThat(read).isEqualTo(UnusualKeys.keyOf(PemBlock.keyIn(Files.readAllBytes(saved))));
        }
    }
}
