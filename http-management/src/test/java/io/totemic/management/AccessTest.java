/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.transport.TlsSocket;
import io.totemic.journal.ServedCertificate;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.Credentials;
import io.totemic.management.access.HttpsSettings;
import io.totemic.management.status.StatusClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTPS and the permission to change something, on real ports. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
final class AccessTest {

    private static final String TOKEN = "0123456789abcdef+/==";
    private static final String KEY = "/cluster/cmap/site%2Frack";
    private static final String[] BEARER = {"Authorization", "Bearer " + TOKEN};

    private final PlayedServer server = new PlayedServer("");
    private Identity authority;
    private Path certificate;
    private Path key;
    private Path authorities;
    private Path token;
    private AccessSettings access;

    @BeforeEach
    void start(@TempDir final Path folder) throws Exception {
        authority = Identity.authority("authority");
        final Identity first = authority.issue("first", "EC");
        certificate = first.writeCertificate(folder.resolve("tls.crt"));
        key = first.writeKey(folder.resolve("tls.key"));
        authorities = authority.writeCertificate(folder.resolve("ca.crt"));
        token = Files.writeString(Files.createTempFile(folder, "token", ""), TOKEN + "\n");
        access = new AccessSettings(
                Optional.of(new HttpsSettings("127.0.0.1", 0, certificate, key, Optional.of(authorities))),
                Optional.of(token),
                true);
        server.written.clear();
        server.start(access);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void shouldChangeTheCertificateWhenItsKeyHasArrivedToo(final String algorithm) throws Exception {
        final Identity second = authority.issue("second", algorithm);
        Files.writeString(certificate, "-----BEGIN CERTIFICATE-----\nMII");
        assertThat(subjectOfServer()).isEqualTo("CN=first");
        second.writeCertificate(certificate);
        assertThat(subjectOfServer()).isEqualTo("CN=first");
        second.writeKey(key);
        assertThat(subjectOfServer()).isEqualTo("CN=second");
    }

    @Test
    void shouldLetAClientFollowItsCaFile(@TempDir final Path folder) throws Exception {
        final Path trusted = authority.writeCertificate(folder.resolve("trusted"));
        final SSLContext tls = TlsSocket.trusting(trusted);
        final Identity next = Identity.authority("next");
        final Identity second = next.issue("second", "EC");
        Files.writeString(trusted, "-----BEGIN CERTIFICATE-----\nMII");
        assertThat(subjectFor(tls)).isEqualTo("CN=first");

        second.writeCertificate(certificate);
        second.writeKey(key);
        assertThatThrownBy(() -> subjectFor(tls)).hasMessageContaining(trusted + " counts as it was before");
        next.writeCertificate(trusted);
        assertThat(subjectFor(tls)).isEqualTo("CN=second");

        authority.writeCertificate(trusted);
        assertThatThrownBy(() -> subjectFor(tls)).hasCauseInstanceOf(CertificateException.class);
    }

    @Test
    void shouldTellStatusAndMetricsOfTheCertificate() throws Exception {
        assertThat(server.send("GET", "/metrics").body())
                .contains("\ntotemic_certificate_expiry_timestamp_seconds ", "\ntotemic_certificate_expiring 0");

        server.node.journal().host().onCertificate(new ServedCertificate(Instant.EPOCH, true, List.of("renew it")));

        assertThat(server.send("GET", "/cluster/status").body()).contains("renew it");
    }

    private String subjectFor(final SSLContext tls) throws IOException {
        try (Socket tcp = new Socket(InetAddress.getLoopbackAddress(), server.httpsPort)) {
            final SSLSession session = TlsSocket.over(tcp, tls.getSocketFactory(), "127.0.0.1", server.httpsPort)
                    .getSession();
            final String subject = session.getPeerPrincipal().getName();
            session.invalidate();
            return subject;
        }
    }

    @Test
    void shouldAdmitOnlyTheTokenThatIsInTheFileNow() throws Exception {
        final HttpClient client = authority.client(null);
        assertThat(server.send("PUT", KEY).headers().firstValue("WWW-Authenticate"))
                .isPresent();
        assertThat(put(client)).isEqualTo(401);
        assertThat(put(client, "Authorization", "Bearer " + TOKEN.substring(0, 16)))
                .isEqualTo(401);
        assertThat(server.written).isEmpty();

        assertThat(put(client, BEARER)).isEqualTo(204);
        assertThat(server.written).isEqualTo(Map.of("site/rack", "7"));

        Files.writeString(token, "x" + TOKEN);
        assertThat(put(client, BEARER)).isEqualTo(401);
        assertThat(put(client, "Authorization", "Bearer x" + TOKEN)).isEqualTo(204);
        Files.delete(token);
        assertThat(put(client, "Authorization", "Bearer x" + TOKEN)).isEqualTo(401);
    }

    @Test
    void shouldTakeAnUnencryptedTokenOnlyFromThisHost() throws Exception {
        assertThat(server.send("PUT", KEY, BEARER).statusCode()).isEqualTo(204);

        final var fromAfar = org.apache.pekko.http.javadsl.model.HttpRequest.PUT(KEY)
                .addHeader(RawHeader.create(BEARER[0], BEARER[1]))
                .addHeader(RawHeader.create("X-Forwarded-For", "127.0.0.1"))
                .addAttribute(AttributeKeys.remoteAddress, RemoteAddress.create(new byte[] {10, 0, 0, 1}));
        assertThat(new Credentials(access).senderOf(fromAfar)).isEmpty();
    }

    @Test
    void shouldAdmitOnlyClientsOfTheAuthorityThatIsInTheFileNow() throws Exception {
        final Identity next = Identity.authority("next");
        final Identity newcomer = next.issue("newcomer", "EC");
        final HttpClient impostor =
                authority.client(Identity.authority("authority").issue("operator", "EC"));
        assertThat(put(authority.client(newcomer))).isEqualTo(401);
        assertThatThrownBy(() -> put(impostor)).isInstanceOf(IOException.class);
        assertThat(server.written).isEmpty();

        final HttpClient connected = authority.client(authority.issue("operator", "EC"));
        assertThat(put(connected)).isEqualTo(204);

        next.writeCertificate(authorities);
        assertThat(put(connected)).isEqualTo(401);
        assertThat(put(authority.client(newcomer))).isEqualTo(204);
    }

    @Test
    void shouldNotLetAForeignPageUseTheCertificateOfABrowser() throws Exception {
        assertThat(put(authority.client(authority.issue("operator", "EC")), "Origin", "https://other.example"))
                .isEqualTo(403);
        assertThat(server.written).isEmpty();
    }

    @Test
    void shouldChangeNothingUnlessItIsSwitchedOnAndHasCredentials() throws Exception {
        server.start(new AccessSettings(Optional.empty(), Optional.of(token), false));
        assertThat(server.send("PUT", KEY, BEARER).body()).contains("403", "read-only");
        server.start(new AccessSettings(Optional.empty(), Optional.empty(), true));
        assertThat(server.send("PUT", KEY, BEARER).body()).contains("403", "--http-token-file");
        assertThat(server.written).isEmpty();
    }

    @Test
    void shouldNameTheFileThatCannotBeUsed() throws Exception {
        Files.writeString(token, "short");
        assertThatThrownBy(access::check).hasMessageStartingWith(token + ": a token must be 16 to");
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(access::check).hasMessageStartingWith(token + ": its mode is rw-r--r--");
        authority.writeKey(key);
        assertThatThrownBy(access::check).hasMessageStartingWith(key + ": must be the key of");
        authority.writeCertificate(key);
        assertThatThrownBy(access::check).hasMessageStartingWith(key + ": must contain a private key");
        Files.delete(certificate);
        assertThatThrownBy(() -> server.start(access)).cause().hasMessage(certificate + ": there is no such file");
    }

    @Test
    void shouldShowTheStatusOnlyOfANodeThatIsWhoItShouldBe() throws Exception {
        final String secure = "https://127.0.0.1:" + server.httpsPort;
        assertThat(StatusClient.run(List.of("--json", "--node", "127.0.0.1:" + server.port)))
                .isZero();
        assertThat(status(secure)).isZero();
        assertThat(status("https://localhost:" + server.httpsPort)).isEqualTo(3);
        Identity.authority("another").writeCertificate(authorities);
        assertThat(status(secure)).isEqualTo(3);
    }

    private int status(final String node) {
        return StatusClient.run(List.of("--json", "--node", node, "--ca", authorities.toString()));
    }

    private int put(final HttpClient client, final String... headers) throws Exception {
        return PlayedServer.send(client, "PUT", "https://127.0.0.1:" + server.httpsPort + KEY, headers)
                .statusCode();
    }

    private String subjectOfServer() throws Exception {
        return PlayedServer.send(authority.client(null), "GET", "https://127.0.0.1:" + server.httpsPort + "/alive")
                .sslSession()
                .orElseThrow()
                .getPeerPrincipal()
                .getName();
    }
}
