/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.gateway.Rights;
import io.totemic.journal.ServiceMeter;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.SslSessionInfo;
import org.slf4j.Logger;

/**
 * Recognises operators and clients. The files are read for each request, so what is withdrawn stops working
 * at once, also on open connections; a file that cannot be used admits nobody. {@link AdmittedClients} has the rules
 * for the tokens of clients. Safe from any thread.
 */
@InternalApi
public final class Credentials {

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final String BEARER = "Bearer ";
    private static final List<String> OF_PROXIES =
            List.of("Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Proto", "X-Real-IP");

    private final AccessSettings settings;
    private final Map<Path, String> complaints = new ConcurrentHashMap<>();
    private final AdmittedClients clients = new AdmittedClients(this::clientTokens, System::nanoTime);
    private volatile List<String> mistakes = List.of();

    /** Those in the files of {@code settings}. */
    public Credentials(final AccessSettings settings) {
        this.settings = settings;
    }

    /** Who has sent the request, for the log; empty if that is no operator. */
    public Optional<String> senderOf(final HttpRequest request) {
        return request.getAttribute(AttributeKeys.sslSession)
                .flatMap(this::subjectOf)
                .or(() -> hasTokenOfOperators(request) ? Optional.of("a holder of the token") : Optional.empty())
                .map(who -> who
                        + addressOf(request)
                                .map(address -> " at " + Shown.address(address))
                                .orElse(""));
    }

    /** Whether nobody on the network could read the request. */
    public static boolean isPrivate(final HttpRequest request) {
        return request.getAttribute(AttributeKeys.sslSession).isPresent()
                || addressOf(request).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Whether a program on this host asks for itself. A proxy on this host says for whom it asks. */
    public static boolean isOfThisHost(final HttpRequest request) {
        return addressOf(request).filter(InetAddress::isLoopbackAddress).isPresent()
                && OF_PROXIES.stream().noneMatch(name -> request.getHeader(name).isPresent());
    }

    /** Where the request has come from. */
    public static Optional<InetAddress> addressOf(final HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
    }

    private boolean hasToken(final HttpRequest request) {
        return bearerOf(request)
                .flatMap(given -> settings.tokenFile()
                        .flatMap(file -> read(file, TokenFile::read))
                        .filter(tokens -> tokens.stream().anyMatch(token -> isSame(given, token))))
                .isPresent();
    }

    /** The rights of the client that has sent the request; empty if it has no token for clients. */
    public Optional<Rights> rightsOf(final HttpRequest request) {
        return bearerOf(request).filter(given -> isPrivate(request)).flatMap(clients::rightsOf);
    }

    /** Whether the request has the token of operators, and nobody on the network could read it. */
    public boolean hasTokenOfOperators(final HttpRequest request) {
        return isPrivate(request) && hasToken(request);
    }

    /** When each token for clients was last used. */
    public List<ServiceMeter.TokenUse> usesOfClientTokens() {
        return clients.uses();
    }

    private Map<String, Rights> clientTokens() {
        final ClientTokens now = settings.clientTokenFile()
                .flatMap(file -> read(file, ClientTokens::read))
                .orElse(ClientTokens.NONE);
        // A mistake in the line of one team must not cut off the others.
        if (!now.mistakes().isEmpty() && !now.mistakes().equals(mistakes)) {
            LOG.warn(
                    "Some lines of {} admit no client: {}",
                    settings.clientTokenFile().orElseThrow(),
                    String.join("; ", now.mistakes()));
        }
        mistakes = now.mistakes();
        return now.rightsByToken();
    }

    private static Optional<byte[]> bearerOf(final HttpRequest request) {
        return request.getHeader("Authorization")
                .map(HttpHeader::value)
                .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(header -> header.substring(BEARER.length()).getBytes(StandardCharsets.UTF_8));
    }

    static boolean isSame(final byte[] given, final String token) {
        return MessageDigest.isEqual(given, token.getBytes(StandardCharsets.UTF_8));
    }

    private Optional<String> subjectOf(final SslSessionInfo tls) {
        return settings.clientAuthorities()
                .flatMap(file -> read(file, PemFiles::authorities))
                .flatMap(authorities -> {
                    try {
                        final Certificate[] sent = tls.getSession().getPeerCertificates();
                        final X509Certificate[] chain = Arrays.copyOf(sent, sent.length, X509Certificate[].class);
                        chain[0].checkValidity();
                        authorities.checkClientTrusted(
                                chain, chain[0].getPublicKey().getAlgorithm());
                        return Optional.of(chain[0].getSubjectX500Principal().getName());
                    } catch (final SSLPeerUnverifiedException | CertificateException unknown) {
                        return Optional.empty();
                    }
                });
    }

    private <T> Optional<T> read(final Path file, final Function<Path, T> reader) {
        try {
            final T content = reader.apply(file);
            complaints.remove(file);
            return Optional.of(content);
        } catch (final UnusableFileException refused) {
            if (!refused.getMessage().equals(complaints.put(file, refused.getMessage()))) {
                LOG.warn("This file admits nobody to HTTP: {}", refused.getMessage());
            }
            return Optional.empty();
        }
    }
}
