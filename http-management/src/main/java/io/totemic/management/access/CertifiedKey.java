/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.Shown;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A private key with its certificates.
 *
 * @param chain that of the key, and then the issuer of each
 */
@InternalApi
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

    private static final PSSParameterSpec PSS =
            new PSSParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, 32, PSSParameterSpec.TRAILER_FIELD_BC);

    /**
     * Reads both files. The certificates may be in any order.
     *
     * @throws UnusableFileException if none is that of the key, or one does not belong to its chain
     */
    public static CertifiedKey read(final Path certificateFile, final Path keyFile) {
        final List<X509Certificate> left = new ArrayList<>(List.of(PemFiles.certificates(certificateFile)));
        final PrivateKey key = PemFiles.key(keyFile);
        final List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next =
                left.stream().filter(each -> isPair(key, keyFile, each)).findFirst();
        if (next.isEmpty()) {
            throw new UnusableFileException(keyFile, "must be the key of a certificate in " + certificateFile);
        }
        while (next.isPresent()) {
            final X509Certificate last = next.get();
            chain.add(last);
            left.remove(last);
            next = left.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .findFirst();
        }
        if (!left.isEmpty()) {
            throw new UnusableFileException(
                    certificateFile,
                    "the certificate of " + nameOf(left.get(0)) + " is no part of the chain of " + nameOf(chain.get(0))
                            + ": remove it, or add the certificate of "
                            + Shown.text(chain.get(chain.size() - 1)
                                    .getIssuerX500Principal()
                                    .getName()));
        }
        return new CertifiedKey(key, List.copyOf(chain));
    }

    static String nameOf(final X509Certificate certificate) {
        return Shown.text(certificate.getSubjectX500Principal().getName());
    }

    private static boolean isPair(final PrivateKey key, final Path keyFile, final X509Certificate certificate) {
        try {
            final Signature signature = signatureFor(key);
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
        } catch (final GeneralSecurityException unsupported) {
            throw new UnusableFileException(keyFile, unsupported);
        }
    }

    private static Signature signatureFor(final PrivateKey key) throws GeneralSecurityException {
        final Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        if (key instanceof RSAKey rsa && key.getAlgorithm().equals("RSASSA-PSS")) {
            signature.setParameter(rsa.getParams() == null ? PSS : rsa.getParams());
        }
        return signature;
    }

    @Override
    public String toString() {
        return nameOf(chain.get(0));
    }
}
