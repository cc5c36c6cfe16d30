/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import java.io.IOException;
import java.math.BigInteger;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A new key with a certificate for 127.0.0.1 and shop_keeper_1. */
public record Identity(KeyPair keys, X509Certificate certificate) {

    public static Identity authority(final String name) throws Exception {
        return create(name, "EC", null);
    }

    public Identity issue(final String name, final String algorithm) throws Exception {
        return create(name, algorithm, this);
    }

    private static Identity create(final String name, final String algorithm, final Identity issuer) throws Exception {
        final KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        final X500Name subject = new X500Name("CN=" + name);
        final X509CertificateHolder signed = new JcaX509v3CertificateBuilder(
                        issuer == null
                                ? subject
                                : new X500Name(issuer.certificate
                                        .getSubjectX500Principal()
                                        .getName()),
                        BigInteger.ONE,
                        Date.from(Instant.now().minusSeconds(100)),
                        Date.from(Instant.now().plusSeconds(1000)),
                        subject,
                        keys.getPublic())
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(issuer == null))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                    new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                    new GeneralName(GeneralName.dNSName, "shop_keeper_1")
                }))
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build((issuer == null ? keys : issuer.keys).getPrivate()));
        return new Identity(keys, new JcaX509CertificateConverter().getCertificate(signed));
    }

    public Path writeCertificate(final Path file) throws IOException {
        return write(file, certificate);
    }

    /** RSA as PKCS #1, the others as PKCS #8. */
    Path writeKey(final Path file) throws IOException {
        final PrivateKey key = keys.getPrivate();
        return write(file, key.getAlgorithm().equals("RSA") ? key : new JcaPKCS8Generator(key, null));
    }

    private static Path write(final Path file, final Object content) throws IOException {
        try (JcaPEMWriter writer = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            writer.writeObject(content);
        }
        return file;
    }

    /** A client that trusts this authority, and shows {@code own} unless that is null. */
    HttpClient client(final Identity own) throws Exception {
        return HttpClient.newBuilder().sslContext(context(own)).build();
    }

    /** The same for either side of a connection. */
    public SSLContext context(final Identity own) throws Exception {
        final KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("authority", certificate);
        if (own != null) {
            store.setKeyEntry("own", own.keys.getPrivate(), new char[0], new X509Certificate[] {own.certificate});
        }
        final KeyManagerFactory shown = KeyManagerFactory.getInstance("SunX509");
        shown.init(store, new char[0]);
        final TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(shown.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }
}
