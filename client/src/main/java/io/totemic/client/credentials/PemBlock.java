/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A certificate or a key in a file. Libraries decode each block, but would skip one whose first line is damaged. So the
 * blocks are counted off here, and each is used or refused with its line, by {@code IllegalArgumentException}.
 *
 * @param label such as {@code CERTIFICATE}
 * @param line where it begins, from 1
 * @param body all between its first and its last line
 */
@InternalApi
public record PemBlock(String label, int line, String body) {

    private static final Pattern WHOLE =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----((?:[^-]++|-(?!-))*+)-----END \\1-----");

    /** Also finds a first or last line whose dashes were lost, or replaced by a word processor. */
    private static final Pattern WHOLE_OR_REMAINS =
            Pattern.compile(WHOLE + "|--(?:BEGIN|END)|(?:BEGIN|END) CERTIFICATE|PRIVATE KEY-");

    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", "PKCS7");
    private static final byte DER_SEQUENCE = 0x30;

    /** At least one certificate, each once, in the order of the file. That may also be in DER, or have a key. */
    public static List<X509Certificate> certificatesIn(final byte[] file) {
        final Set<X509Certificate> found = new LinkedHashSet<>();
        // The second byte begins a long length, and occurs in no text after the digit 0.
        if (file.length > 1 && file[0] == DER_SEQUENCE && file[1] < (byte) 0x85) {
            found.addAll(decode(file, 1));
        } else {
            for (final PemBlock block : allIn(file)) {
                if (CERTIFICATES.contains(block.label)) {
                    found.addAll(decode(block.text().getBytes(StandardCharsets.US_ASCII), block.line));
                }
            }
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("must contain a certificate in PEM format");
        }
        return List.copyOf(found);
    }

    /** The only private key of a file, which may also have certificates. */
    public static PemBlock keyIn(final byte[] file) {
        final List<PemBlock> keys = allIn(file).stream().filter(PemBlock::isKey).toList();
        if (keys.size() > 1) {
            throw refused(keys.get(1).line, "a second private key begins here: remove the one that is not in use");
        }
        if (keys.isEmpty() || keys.get(0).text().contains("ENCRYPTED")) {
            throw new IllegalArgumentException("must contain a private key in PEM format, without a password");
        }
        return keys.get(0);
    }

    /** The block as libraries expect it, however its lines were broken. */
    public String text() {
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    private boolean isKey() {
        return label.endsWith("PRIVATE KEY");
    }

    private static List<PemBlock> allIn(final byte[] file) {
        // All that matters is ASCII, so no encoding is needed, and a file may even be joined from two.
        final String text = new String(file, StandardCharsets.ISO_8859_1)
                .replace('\u00A0', ' ')
                .replaceAll("[^\\x01-\\x7F]", "")
                .replaceAll("\r\n?", "\n")
                .replaceAll("(?m)^[ \t]*+#.*", "");
        final List<PemBlock> blocks = new ArrayList<>();
        int line = 1;
        int counted = 0;
        for (final Matcher next = WHOLE_OR_REMAINS.matcher(text); next.find(); counted = next.start()) {
            line += text.substring(counted, next.start()).split("\n", -1).length - 1;
            if (next.group(1) == null) {
                throw refused(
                        line,
                        "a block must stand between -----BEGIN NAME----- and -----END NAME-----, with all dashes");
            }
            // A value that has passed through JSON or the environment has \n in the place of line breaks.
            final PemBlock block =
                    new PemBlock(next.group(1), line, next.group(2).replaceAll("\\\\[nr]|\\s", ""));
            if (!CERTIFICATES.contains(block.label) && !block.isKey() && !block.label.endsWith("PARAMETERS")) {
                throw refused(
                        line, "a " + block.label + " has no effect here: keep only certificates and a private key");
            }
            blocks.add(block);
        }
        return blocks;
    }

    private static List<X509Certificate> decode(final byte[] block, final int line) {
        final List<X509Certificate> found = new ArrayList<>();
        try {
            for (final Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(block))) {
                found.add((X509Certificate) each);
            }
        } catch (final CertificateException | RuntimeException | StackOverflowError damaged) {
            // The JDK's parser is recursive, and reports some damage with unchecked exceptions.
            found.clear();
        }
        if (found.isEmpty()) {
            throw refused(line, "the certificate that begins here is damaged or incomplete");
        }
        return found;
    }

    private static IllegalArgumentException refused(final int line, final String rule) {
        return new IllegalArgumentException("line " + line + ": " + rule);
    }

    /** Leaves out the body, which may be a secret. */
    @Override
    public String toString() {
        return label + " in line " + line;
    }
}
