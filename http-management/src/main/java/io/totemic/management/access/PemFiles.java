/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** Reads certificates and keys. All methods throw {@link UnusableFileException}. Source: RFC 7468. */
final class PemFiles {

    private PemFiles() {}

    /** At least one, in the order of the file. */
    static X509Certificate[] certificates(final Path file) {
        final List<X509Certificate> found = new ArrayList<>();
        try {
            for (final Object block : blocks(file)) {
                if (block instanceof X509CertificateHolder certificate) {
                    found.add(new JcaX509CertificateConverter().getCertificate(certificate));
                }
            }
        } catch (final GeneralSecurityException damaged) {
            throw new UnusableFileException(file, damaged);
        }
        if (found.isEmpty()) {
            throw new UnusableFileException(file, "must contain a certificate in PEM format");
        }
        return found.toArray(X509Certificate[]::new);
    }

    static PrivateKey key(final Path file) {
        try {
            for (final Object block : blocks(file)) {
                final Object content = block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block;
                if (content instanceof PrivateKeyInfo key) {
                    return new JcaPEMKeyConverter().getPrivateKey(key);
                }
            }
        } catch (final IOException damaged) {
            throw new UnusableFileException(file, damaged);
        }
        throw new UnusableFileException(file, "must contain a private key in PEM format, without a password");
    }

    /** Trusts the certificates in the file, and no others. */
    static X509TrustManager authorities(final Path file) {
        try {
            final KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (final X509Certificate certificate : certificates(file)) {
                store.setCertificateEntry(String.valueOf(store.size()), certificate);
            }
            final TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (final IOException | GeneralSecurityException refused) {
            throw new UnusableFileException(file, refused);
        }
    }

    private static List<Object> blocks(final Path file) {
        final List<Object> blocks = new ArrayList<>();
        try (PEMParser parser = new PEMParser(Files.newBufferedReader(file, StandardCharsets.ISO_8859_1))) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
        } catch (final IOException | RuntimeException unreadable) {
            // The parser reports some damage with unchecked exceptions.
            throw new UnusableFileException(file, unreadable);
        }
        return blocks;
    }
}
