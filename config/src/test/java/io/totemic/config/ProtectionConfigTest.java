/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Encryption settings of a configuration file, and settings that are rejected. */
class ProtectionConfigTest {

    private static final String LONG_TEXT = "0123456789abcdef".repeat(8);

    @TempDir
    private Path directory;

    @Test
    void shouldEncryptUnlessItIsSwitchedOff() {
        final ProtectionConfig protection = config().protection();

        assertThat(protection.isOn()).isTrue();
        assertThat(protection.suite()).isEqualTo(CipherSuite.AES_256_GCM);
        assertThat(protection.model()).isEqualTo(CryptoModel.JDK);
        assertThat(protection.key()).hasToString("/etc/corosync/authkey");
        assertThat(config("secauth: off").protection().isOn()).isFalse();
    }

    /**
     * Cipher and hash take precedence over secauth, as in Corosync, but encryption is disabled only by an explicit
     * setting.
     */
    @ParameterizedTest
    @CsvSource({
        "off,    none,   none, false",
        "       , none,   none, false",
        "       , none,       , false",
        "       ,     ,   none, true",
        "off,         ,   none, false",
        "off,    aes256, sha256, true",
        "off,         ,   sha1, true",
        "on,     none,   none, false",
        "on,     none,       , true",
        "on,          ,   none, true",
        "       , none,   sha1, true",
    })
    void shouldProtectUnlessCipherAndHashAreNone(
            final String secauth, final String cipher, final String hash, final boolean isOn) {
        final String[] lines = Stream.of(
                        line("secauth", secauth), line("crypto_cipher", cipher), line("crypto_hash", hash))
                .flatMap(Optional::stream)
                .toArray(String[]::new);

        assertThat(config(lines).protection().isOn()).isEqualTo(isOn);
    }

    private static Optional<String> line(final String key, final String value) {
        return Optional.ofNullable(value).map(written -> key + ": " + written);
    }

    /**
     * The file from which a second key is loaded while the first one is active. A key in the configuration file has no
     * such file.
     */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldNameTheFileOfTheNextKey() throws IOException {
        final Path file = directory.resolve("authkey");
        final KeySource next =
                config("keyfile: " + file).protection().key().next().orElseThrow();

        assertThat(next.path()).contains(directory.resolve("authkey.next"));
        assertThatThrownBy(next::load)
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("corosync.conf:3: totem.keyfile is " + file + ".next, which does not exist");
        Files.write(file.resolveSibling("authkey.next"), new byte[128]);
        Files.setPosixFilePermissions(
                file.resolveSibling("authkey.next"), PosixFilePermissions.fromString("r--------"));
        assertThat(next.load().keyId()).isEqualTo(new ClusterKey(new byte[128]).keyId());
        assertThat(config().protection().key().next().orElseThrow().path())
                .contains(Path.of("/etc/corosync/authkey.next"));
        assertThat(config("key: " + LONG_TEXT).protection().key().next()).isEmpty();
    }

    /** The settings that current cluster shells generate. */
    @Test
    void shouldTakeCorosyncsNames() {
        final ClusterConfig config =
                config("crypto_cipher: aes256", "crypto_hash: sha256", "crypto_model: nss", "keyfile: /a/b");

        assertThat(config.protection().suite()).isEqualTo(CipherSuite.AES_256_GCM);
        assertThat(config.protection().model()).isEqualTo(CryptoModel.JDK);
        assertThat(config.protection().key()).hasToString("/a/b");
        assertThat(config.notices())
                .extracting(ConfigNotice::key)
                .containsExactly("totem.crypto_hash", "totem.crypto_model");
        assertThat(config("crypto_cipher: aes128").protection().suite()).isEqualTo(CipherSuite.AES_256_GCM);
        assertThat(config("crypto_cipher: chacha20", "crypto_model: bouncycastle")
                        .protection())
                .extracting(ProtectionConfig::suite, ProtectionConfig::model)
                .containsExactly(CipherSuite.CHACHA20_POLY1305, CryptoModel.BOUNCYCASTLE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crypto_cipher: 3des | totem.crypto_cipher is 3des, must be aes256 (AES-256-GCM) or chacha20 (ChaCha20-Poly1305), which are strong, or none
            crypto_hash: sha224 | totem.crypto_hash is sha224, must be one of none, md5, sha1, sha256, sha384, sha512
            crypto_model: des | totem.crypto_model is des, must be jdk or bouncycastle
            keyfile: | totem.keyfile is empty, must be the path of a file created by totemic keygen
            key: secret | totem.key has 6 bytes, must have 128..4096
            """)
    void shouldRefuseWhatDoesNotProtect(final String line, final String problem) {
        final ParsedConfig parsed = CorosyncConfParser.parse("f", text(line));

        assertThat(parsed.problems()).extracting(ConfigProblem::toString).containsExactly("f:3: " + problem);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldReadTheKeyFromItsFile() throws IOException {
        final Path file = keyFile(256, "r--------");

        assertThat(config("keyfile: " + file).protection().key().load().keyId())
                .isEqualTo(new ClusterKey(new byte[256]).keyId());
    }

    @Test
    void shouldReadTheKeyFromTheConfiguration() {
        final ClusterConfig config = config("key: " + LONG_TEXT);

        assertThat(config.protection().key().load().keyId()).isBetween(1, 65_535);
        assertThat(config.toString()).doesNotContain(LONG_TEXT);
        assertThat(config.notices())
                .hasSize(1)
                .noneSatisfy(notice -> assertThat(notice.toString()).contains(LONG_TEXT));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldPreferTheFile() throws IOException {
        final Path file = keyFile(200, "rw-------");
        final ClusterConfig config = config("key: " + LONG_TEXT, "keyfile: " + file);

        assertThat(config.protection().key().load().keyId()).isEqualTo(new ClusterKey(new byte[200]).keyId());
        assertThat(config.notices()).extracting(ConfigNotice::key).containsExactly("totem.key");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldRefuseAKeyFileThatOthersMayRead() throws IOException {
        for (final String mode : List.of("r--r-----", "rw-rw----", "r-----r--", "r------w-")) {
            final Path file = keyFile(256, mode);
            assertThatThrownBy(
                            () -> config("keyfile: " + file).protection().key().load())
                    .isInstanceOf(ConfigException.class)
                    .hasMessage("corosync.conf:3: totem.keyfile is " + file + ", whose mode is " + mode
                            + ", must be r-------- (0400): users other than its owner can read or change it");
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldRefuseAKeyFileOfAWrongSize() throws IOException {
        for (final int size : new int[] {0, 127, 4097}) {
            final Path file = keyFile(size, "r--------");
            assertThatThrownBy(
                            () -> config("keyfile: " + file).protection().key().load())
                    .isInstanceOf(ConfigException.class)
                    .hasMessage("corosync.conf:3: totem.keyfile is " + file + ", which has " + size
                            + " bytes, must have 128..4096");
        }
    }

    @Test
    void shouldSayWhatToDoWithoutAKeyFile() {
        assertThatThrownBy(() -> config("keyfile: " + directory.resolve("none"))
                        .protection()
                        .key()
                        .load())
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(
                        "corosync.conf:3: totem.keyfile is " + directory.resolve("none") + ", which does not exist: ")
                .hasMessageContaining("totemic keygen")
                .hasMessageContaining("totem.secauth: off");
        assertThatThrownBy(
                        () -> config("keyfile: " + directory).protection().key().load())
                .hasMessageContaining("which is not a file");
    }

    private static ClusterConfig config(final String... lines) {
        return ClusterConfig.fromText(text(lines));
    }

    private static String text(final String... lines) {
        return "totem {\nversion: 2\n" + String.join("\n", lines) + "\n}\n" + Texts.nodes(1);
    }

    private Path keyFile(final int size, final String mode) throws IOException {
        final Path file = Files.createTempFile(directory, "authkey", "");
        Files.write(file, new byte[size]);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
}
