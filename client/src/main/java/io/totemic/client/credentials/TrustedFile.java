/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts the certificates that a file has at the time of a handshake. While the file cannot be used, the last good
 * content stays. Reading it costs far less than a handshake. Safe from any thread.
 */
@InternalApi
public final class TrustedFile extends X509ExtendedTrustManager {

    private final Path file;

    /** A pipe can be read only once, and to open it again might wait for ever. */
    private final boolean isReadAgain;

    private byte[] content;
    private X509ExtendedTrustManager current;

    /** Why the file is not used as it is now; empty if it is. */
    private volatile String trouble = "";

    /** Throws {@code IllegalArgumentException} for the content of the file. */
    public TrustedFile(final Path file) throws IOException, GeneralSecurityException {
        this.file = file;
        content = SavedText.read(file);
        current = managerOf(PemBlock.certificatesIn(content));
        isReadAgain = Files.isRegularFile(file);
    }

    /** Trusts these certificates, and no others. */
    public static X509ExtendedTrustManager managerOf(final List<X509Certificate> authorities)
            throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (final X509Certificate each : authorities) {
            store.setCertificateEntry(String.valueOf(store.size()), each);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }

    private synchronized X509ExtendedTrustManager now() {
        try {
            final byte[] read = isReadAgain ? SavedText.read(file) : content;
            if (!Arrays.equals(read, content)) {
                current = managerOf(PemBlock.certificatesIn(read));
                content = read;
            }
            trouble = "";
        } catch (final IOException | GeneralSecurityException unreadable) {
            trouble = unreadable.toString();
        } catch (final IllegalArgumentException damaged) {
            trouble = damaged.getMessage();
        }
        return current;
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String type, final Socket socket)
            throws CertificateException {
        try {
            now().checkServerTrusted(chain, type, socket);
        } catch (final CertificateException refused) {
            throw trouble.isEmpty()
                    ? refused
                    : new CertificateException(
                            refused.getMessage() + " (" + file + " counts as it was before, because it cannot be used"
                                    + " now: " + trouble + ")",
                            refused);
        }
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String type, final SSLEngine engine)
            throws CertificateException {
        now().checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
        now().checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String type, final Socket socket)
            throws CertificateException {
        now().checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String type, final SSLEngine engine)
            throws CertificateException {
        now().checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
        now().checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return now().getAcceptedIssuers();
    }
}
