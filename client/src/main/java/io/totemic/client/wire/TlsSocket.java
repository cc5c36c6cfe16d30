/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.wire;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** The client's side of TLS, with the JDK alone, which is all that {@code totemic status} has. */
@InternalApi
public final class TlsSocket {

    /** The type of such an alternative name. Source: RFC 5280, section 4.2.1.6. */
    private static final int DNS_NAME = 2;

    private TlsSocket() {}

    /**
     * A socket, not connected yet, that checks the certificate and the name of the server.
     *
     * @param authorities PEM file of those that are trusted; null for those of the JVM
     */
    public static Socket create(final Path authorities) throws IOException {
        try {
            final SSLContext context = authorities == null ? SSLContext.getDefault() : trusting(authorities);
            return checkingNames(context.getSocketFactory().createSocket());
        } catch (final NoSuchFileException absent) {
            throw new IOException(authorities + ": there is no such file", absent);
        } catch (final GeneralSecurityException refused) {
            throw new IOException("the trusted certificates cannot be read: " + refused.getMessage(), refused);
        }
    }

    /** Makes the handshake on a connection, and checks that the certificate is for this host. */
    public static SSLSocket over(final Socket tcp, final SSLSocketFactory tls, final String host, final int port)
            throws IOException {
        final SSLSocket socket = (SSLSocket) tls.createSocket(tcp, host, port, true);
        // The JDK finds no certificate right for a name with an underscore. It still checks the issuer.
        final boolean isCheckedByJdk = !host.contains("_");
        (isCheckedByJdk ? checkingNames(socket) : socket).startHandshake();
        try {
            if (!isCheckedByJdk) {
                checkExactName((X509Certificate) socket.getSession().getPeerCertificates()[0], host);
            }
        } catch (final CertificateException wrong) {
            throw new SSLException(wrong);
        }
        return socket;
    }

    private static void checkExactName(final X509Certificate certificate, final String host)
            throws CertificateException {
        final String wanted = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null
                || names.stream()
                        .noneMatch(name ->
                                name.get(0).equals(DNS_NAME) && wanted.equalsIgnoreCase((String) name.get(1)))) {
            throw new CertificateException(
                    "it lacks DNS:" + wanted + ", and no wildcard counts for a name with an underscore");
        }
    }

    /** Has this socket of TLS check that the certificate is for the name of the server. */
    private static SSLSocket checkingNames(final Socket secure) {
        final SSLSocket socket = (SSLSocket) secure;
        final SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** A context that trusts the certificates in this PEM file. */
    public static SSLContext trusting(final Path authorities) throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream file = Files.newInputStream(authorities)) {
            for (final Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                store.setCertificateEntry(String.valueOf(store.size()), each);
            }
        }
        if (store.size() == 0) {
            throw new CertificateException("the file has no certificate");
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
