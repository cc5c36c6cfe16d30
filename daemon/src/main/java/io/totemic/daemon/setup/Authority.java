/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * The authority of one cluster. Its certificates have the extensions that strict verifiers ask for. Source: RFC 5280,
 * section 4.2.
 */
public record Authority(PrivateKey key, X509Certificate certificate) {

    /** Twenty years. */
    static final Duration LIFE = Duration.ofDays(7_305);

    /** A certificate must be valid at once also for a host whose clock is behind. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    private static final int COMMON_NAME_MAX = 64;
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** A new one. Its name has a random part, so that a client can tell two authorities apart. */
    public static Authority create(final Instant now) throws IOException, GeneralSecurityException {
        final KeyPair keys = newKeys();
        final X500Name name = nameOf("Totemic authority " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
        final X509v3CertificateBuilder draft = draft(name, name, keys.getPublic(), now, now.plus(LIFE))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new Authority(keys.getPrivate(), signed(draft, keys.getPrivate(), keys.getPublic()));
    }

    /** On P-256, whose handshakes cost a keeper less than those of RSA, and which all clients know. */
    static KeyPair newKeys() throws GeneralSecurityException {
        final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
        return generator.generateKeyPair();
    }

    Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /** A certificate for a server with these names and addresses. It admits nobody as a client. */
    public X509Certificate certify(
            final PublicKey server, final List<String> names, final Instant now, final Instant end)
            throws IOException, GeneralSecurityException {
        final GeneralName[] alternatives = names.stream()
                .distinct()
                .map(name -> new GeneralName(Names.isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new);
        final X500Name issuer =
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
        final X509v3CertificateBuilder draft = draft(issuer, nameOf(names.get(0)), server, now, end)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
        return signed(draft, key, certificate.getPublicKey());
    }

    private static X500Name nameOf(final String name) {
        return new X500NameBuilder()
                .addRDN(BCStyle.CN, name.substring(0, Math.min(name.length(), COMMON_NAME_MAX)))
                .build();
    }

    private static X509v3CertificateBuilder draft(
            final X500Name issuer, final X500Name subject, final PublicKey key, final Instant now, final Instant end)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                        Date.from(now.minus(BACKDATED)),
                        Date.from(end),
                        subject,
                        key)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    }

    private static X509Certificate signed(
            final X509v3CertificateBuilder draft, final PrivateKey signer, final PublicKey ofSigner)
            throws IOException, GeneralSecurityException {
        draft.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(ofSigner));
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (final OperatorCreationException otherKind) {
            throw new GeneralSecurityException(
                    "the authority needs a key for EC, as totemic setup writes it", otherKind);
        }
    }

    /** A certificate, or a key as PKCS #8. */
    public static String pemOf(final Object content) throws IOException {
        final StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content instanceof PrivateKey secret ? new JcaPKCS8Generator(secret, null) : content);
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
