/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.annotation.InternalApi;
import io.totemic.client.wire.Pem;
import io.totemic.client.wire.SavedText;
import io.totemic.client.wire.TrustedFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** Reads certificates and keys with {@link Pem}. All methods throw {@link UnusableFileException}. */
@InternalApi
public final class PemFiles {

    private PemFiles() {}

    /** At least one, in the order of the file. */
    public static X509Certificate[] certificates(final Path file) {
        try {
            return Pem.certificates(bytesOf(file)).toArray(X509Certificate[]::new);
        } catch (final IllegalArgumentException damaged) {
            throw new UnusableFileException(file, damaged.getMessage());
        }
    }

    /** The only key of the file. */
    public static PrivateKey key(final Path file) {
        try {
            return keyOf(Pem.key(bytesOf(file)));
        } catch (final IllegalArgumentException damaged) {
            throw new UnusableFileException(file, damaged.getMessage());
        }
    }

    /** BouncyCastle knows the older formats of keys, which the JDK does not. */
    static PrivateKey keyOf(final Pem.Block block) {
        final String plain = "-----BEGIN " + block.label() + "-----\n"
                + Base64.getEncoder().encodeToString(block.content()) + "\n-----END " + block.label() + "-----\n";
        try (PEMParser parser = new PEMParser(new StringReader(plain))) {
            final Object read = parser.readObject();
            return new JcaPEMKeyConverter()
                    .getPrivateKey(read instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) read);
        } catch (final IOException | RuntimeException damaged) {
            // The parser reports some damage with unchecked exceptions.
            throw new IllegalArgumentException(
                    "the " + block + " is damaged, or is no key for RSA, EC or EdDSA as openssl writes it", damaged);
        }
    }

    /** Trusts the certificates in the file, and no others. */
    static X509TrustManager authorities(final Path file) {
        try {
            return TrustedFile.managerOf(List.of(certificates(file)));
        } catch (final IOException | GeneralSecurityException refused) {
            throw new UnusableFileException(file, refused);
        }
    }

    private static byte[] bytesOf(final Path file) {
        try {
            return SavedText.read(file);
        } catch (final IOException unreadable) {
            throw new UnusableFileException(file, unreadable);
        }
    }
}
