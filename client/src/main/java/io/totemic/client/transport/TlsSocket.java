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
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** The side of TLS that clients and commands have. */
@InternalApi
public final class TlsSocket {

    /** The type of such an alternative name. Source: RFC 5280, section 4.2.1.6. */
    private static final int DNS_NAME = 2;

    private TlsSocket() {}

    /** Trusts the certificates of this PEM file, or those of the JVM if that is null. */
    public static SSLSocketFactory factory(final Path authorities) throws IOException {
        try {
            return (authorities == null ? SSLContext.getDefault() : trusting(authorities)).getSocketFactory();
        } catch (final NoSuchFileException absent) {
            throw new IOException(authorities + ": there is no such file", absent);
        } catch (final GeneralSecurityException refused) {
            throw new IOException(
                    (authorities == null ? "the trust store of Java" : authorities) + " cannot be read: "
                            + refused.getMessage(),
                    refused);
        }
    }

    /** Makes the handshake on a connection, and checks that the certificate is for this host. */
    public static SSLSocket over(final Socket tcp, final SSLSocketFactory tls, final String host, final int port)
            throws IOException {
        final SSLSocket socket = (SSLSocket) tls.createSocket(tcp, host, port, true);
        final String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        // The JDK finds no certificate right for an odd name, such as one with an underscore. It still checks the
        // issuer.
        final boolean isCheckedByJdk = host.startsWith("[") || isStrict(name);
        try {
            (isCheckedByJdk ? checkingNames(socket) : socket).startHandshake();
            if (!isCheckedByJdk) {
                checkExactName((X509Certificate) socket.getSession().getPeerCertificates()[0], name);
            }
        } catch (final CertificateException wrong) {
            throw new SSLException(wrong);
        }
        return socket;
    }

    private static boolean isStrict(final String name) {
        try {
            final var _ = new SNIHostName(name);
            return true;
        } catch (final IllegalArgumentException odd) {
            return false;
        }
    }

    private static void checkExactName(final X509Certificate certificate, final String wanted)
            throws CertificateException {
        final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null
                || names.stream()
                        .noneMatch(name ->
                                name.get(0).equals(DNS_NAME) && wanted.equalsIgnoreCase((String) name.get(1)))) {
            throw new CertificateException(
                    "it lacks DNS:" + wanted + ", and no wildcard counts for a name that is no strict host name");
        }
    }

    /** Has this socket of TLS check that the certificate is for the name of the server. */
    private static SSLSocket checkingNames(final SSLSocket socket) {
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

    /** Why the certificate of a server was refused, and what to look at; empty if the failure has another cause. */
    public static Optional<String> refusalIn(final Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException refusal) {
                return Optional.of(explain(refusal));
            }
        }
        return Optional.empty();
    }

    private static String explain(final CertificateException refusal) {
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
