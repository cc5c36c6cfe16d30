/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.calls.OwnProps;
import io.totemic.client.credentials.SavedText;
import io.totemic.journal.HostConditions;
import io.totemic.journal.ServedCertificate;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/**
 * The server's side of TLS for each new connection, with the files as they are then. A certificate and its key are
 * replaced one after the other, so the last good pair stays in use while they do not fit. Safe from any thread.
 */
@InternalApi
public final class TlsEngines {

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final char[] NO_PASSWORD = {};

    private static final Duration LOOK_EVERY = Duration.ofSeconds(5);
    private static final Duration WARN_EVERY = Duration.ofDays(1);

    private final HttpsSettings settings;
    private List<String> contents;
    private List<X509Certificate> chain;
    private SSLContext context;

    /** Why the files are not used as they are now; empty if they are. */
    private Optional<String> refusal = Optional.empty();

    private List<String> logged = List.of();
    private Instant loggedAt = Instant.EPOCH;

    /** Reads the files; throws {@link UnusableFileException}. */
    public TlsEngines(final HttpsSettings settings) {
        this.settings = settings;
        contents = contents();
        load();
    }

    /** Tells {@code host} about the certificate, now and until the result is cancelled, and warns in the log. */
    public Cancellable watch(final ActorSystem<?> system, final HostConditions host) {
        final Runnable look = () -> host.onCertificate(look(Instant.now()));
        look.run();
        return system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_EVERY, LOOK_EVERY, look, system.dispatchers().lookup(OwnProps.BLOCKING));
    }

    synchronized ServedCertificate look(final Instant now) {
        final Optional<String> before = refusal;
        follow();
        final ServedCertificate served = Validity.of(chain, settings.certificate(), now);
        if (!served.warnings().equals(logged) || now.isAfter(loggedAt.plus(WARN_EVERY))) {
            served.warnings().forEach(warning -> LOG.warn("HTTPS: {}", warning));
            logged = served.warnings();
            loggedAt = now;
        }
        final List<String> warnings = new ArrayList<>(served.warnings());
        // At the first sight, the second file of a pair may be on its way.
        refusal.filter(reason -> refusal.equals(before))
                .ifPresent(reason -> warnings.add(
                        "HTTPS continues with the files as they were, and the node would not start again: " + reason));
        return new ServedCertificate(served.expiry(), served.isExpiring(), List.copyOf(warnings));
    }

    private void load() {
        final CertifiedKey own = CertifiedKey.read(settings.certificate(), settings.key());
        context = contextOf(own, settings);
        chain = own.chain();
    }

    private void follow() {
        final List<String> now = contents();
        if (!now.equals(contents)) {
            contents = now;
            try {
                load();
                refusal = Optional.empty();
                LOG.info("HTTPS uses the changed files from now on");
            } catch (final UnusableFileException refused) {
                refusal = Optional.of(refused.getMessage());
                LOG.warn("HTTPS continues with the files as they were: {}", refused.getMessage());
            }
        }
    }

    /** An engine for one connection. */
    public synchronized SSLEngine create() {
        follow();
        final SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        engine.setWantClientAuth(settings.clientAuthorities().isPresent());
        return engine;
    }

    /** Reading costs far less than a handshake, and unlike times of change it misses no way of replacing a file. */
    private List<String> contents() {
        return List.of(
                content(settings.certificate()),
                content(settings.key()),
                settings.clientAuthorities().map(TlsEngines::content).orElse(""));
    }

    private static String content(final Path file) {
        try {
            return new String(SavedText.read(file), StandardCharsets.ISO_8859_1);
        } catch (final IOException reportedWhenParsed) {
            return "";
        }
    }

    static SSLContext contextOf(final HttpsSettings settings) {
        return contextOf(CertifiedKey.read(settings.certificate(), settings.key()), settings);
    }

    private static SSLContext contextOf(final CertifiedKey own, final HttpsSettings settings) {
        try {
            // The store stays in memory. PKCS12 would stretch its empty password, for half a second in a new JVM.
            final KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("server", own.key(), NO_PASSWORD, own.chain().toArray(X509Certificate[]::new));
            final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys.getKeyManagers(),
                    settings.clientAuthorities().map(PemFiles::authorities).stream()
                            .toArray(TrustManager[]::new),
                    null);
            return context;
        } catch (final IOException | GeneralSecurityException refused) {
            throw new UnusableFileException(settings.certificate(), refused);
        }
    }
}
