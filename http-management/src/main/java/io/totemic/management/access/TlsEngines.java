/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.config.SmallFile;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;

/**
 * The server's side of TLS for each new connection, with the files as they are then. A certificate and its key are
 * replaced one after the other, so the last good pair stays in use while they do not fit. Safe from any thread.
 */
@InternalApi
public final class TlsEngines {

    private static final Logger LOG = NodeLoggers.get("totemic.MAIN");
    private static final char[] NO_PASSWORD = {};

    private final HttpsSettings settings;
    private List<String> contents;
    private SSLContext context;

    /** Reads the files; throws {@link UnusableFileException}. */
    public TlsEngines(final HttpsSettings settings) {
        this.settings = settings;
        contents = contents();
        context = contextOf(settings);
    }

    /** An engine for one connection. */
    public synchronized SSLEngine create() {
        final List<String> now = contents();
        if (!now.equals(contents)) {
            contents = now;
            try {
                context = contextOf(settings);
                LOG.info("HTTPS uses the changed files from now on");
            } catch (final UnusableFileException refused) {
                LOG.warn("HTTPS continues with the files as they were: {}", refused.getMessage());
            }
        }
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
            return new String(SmallFile.read(file), StandardCharsets.ISO_8859_1);
        } catch (final IOException reportedWhenParsed) {
            return "";
        }
    }

    static SSLContext contextOf(final HttpsSettings settings) {
        final X509Certificate[] chain = PemFiles.certificates(settings.certificate());
        final PrivateKey key = PemFiles.key(settings.key());
        try {
            if (!isPair(key, chain[0])) {
                throw new UnusableFileException(
                        settings.key(), "must be the key of the first certificate in " + settings.certificate());
            }
            final KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("server", key, NO_PASSWORD, chain);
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

    private static boolean isPair(final PrivateKey key, final X509Certificate certificate)
            throws GeneralSecurityException {
        final Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate.getEncoded());
        final byte[] signed = signature.sign();
        try {
            signature.initVerify(certificate.getPublicKey());
            signature.update(certificate.getEncoded());
            return signature.verify(signed);
        } catch (final InvalidKeyException | SignatureException otherKind) {
            return false;
        }
    }
}
