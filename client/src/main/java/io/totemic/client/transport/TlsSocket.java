/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import io.totemic.annotation.InternalApi;
import io.totemic.client.credentials.TrustedFile;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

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
        try {
            (isCheckedByJdk ? checkingNames(socket) : socket).startHandshake();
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

    /** A context that trusts the certificates that this PEM file has at the time of each handshake. */
    public static SSLContext trusting(final Path authorities) throws IOException, GeneralSecurityException {
        final SSLContext context = SSLContext.getInstance("TLS");
        try {
            context.init(null, new TrustManager[] {new TrustedFile(authorities)}, null);
        } catch (final IllegalArgumentException damaged) {
            throw new CertificateException(damaged.getMessage(), damaged);
        }
        return context;
    }

    /** Why the certificate of a server was refused, and what to look at. */
    public static String explain(final CertificateException refusal) {
        for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "its certificate has expired, and must be renewed: " + cause.getMessage();
            }
            if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet, or the clock of this host is wrong: " + cause.getMessage();
            }
        }
        return "its certificate must have its name, and come from an authority in the CA file of the client: "
                + refusal.getMessage();
    }
}
