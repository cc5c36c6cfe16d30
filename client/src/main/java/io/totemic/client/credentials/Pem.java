/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.credentials;

import io.totemic.annotation.InternalApi;
import java.io.ByteArrayInputStream;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The certificates and keys of a file, for nodes, clients and commands alike. The parsers of libraries skip what they
 * do not recognise. Here each block is either used or refused with its line, by {@code IllegalArgumentException}. It
 * needs only the JDK. Source: RFC 7468.
 */
@InternalApi
public final class Pem {

    private static final String DASHES = "-----";
    private static final String BEGIN = "-----BEGIN ";
    private static final int LABEL_MAX = 40;
    private static final byte DER_SEQUENCE = 0x30;
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", "PKCS7");

    /** What is left of the first or last line of a block whose dashes were lost, or replaced by a word processor. */
    private static final List<String> REMAINS =
            List.of("--BEGIN", "--END", "BEGIN CERTIFICATE", "END CERTIFICATE", "PRIVATE KEY-");

    /**
     * One block.
     *
     * @param label such as {@code CERTIFICATE}
     * @param line where it begins, from 1
     * @param body all between its first and its last line
     */
    public record Block(String label, int line, String body) {

        private boolean isKey() {
            return label.endsWith("PRIVATE KEY");
        }

        /** Whether a password protects it. */
        public boolean isEncrypted() {
            return label.startsWith("ENCRYPTED") || body.contains("Proc-Type:");
        }

        /** The bytes that it encodes. */
        public byte[] content() {
            // A value that has passed through JSON or the environment has \n in the place of line breaks.
            final StringBuilder letters = new StringBuilder();
            for (final char each : body.replace("\\n", "").replace("\\r", "").toCharArray()) {
                if (!Character.isWhitespace(each)) {
                    letters.append(each);
                }
            }
            try {
                return Base64.getDecoder().decode(letters.toString());
            } catch (final IllegalArgumentException damaged) {
                throw refused(line, "the " + label + " that begins here is damaged: it is not Base64");
            }
        }

        @Override
        public String toString() {
            return label + " in line " + line;
        }
    }

    private Pem() {}

    /** At least one certificate, each once, in the order of the file. That may also be in DER, or have a key. */
    public static List<X509Certificate> certificates(final byte[] file) {
        final Set<X509Certificate> found = new LinkedHashSet<>();
        // The second byte begins a long length, and occurs in no text after the digit 0.
        if (file.length > 1 && file[0] == DER_SEQUENCE && file[1] < (byte) 0x85) {
            found.addAll(decode(file, 1));
        } else {
            for (final Block block : blocks(file)) {
                if (CERTIFICATES.contains(block.label)) {
                    found.addAll(decode(block.content(), block.line));
                }
            }
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("must contain a certificate in PEM format");
        }
        return List.copyOf(found);
    }

    /** The only private key of a file, which may also have certificates. */
    public static Block key(final byte[] file) {
        Block key = null;
        for (final Block block : blocks(file)) {
            if (block.isKey()) {
                if (key != null) {
                    throw refused(block.line, "a second private key begins here: remove the one that is not in use");
                }
                key = block;
            }
        }
        if (key == null || key.isEncrypted()) {
            throw new IllegalArgumentException("must contain a private key in PEM format, without a password");
        }
        return key;
    }

    private static List<X509Certificate> decode(final byte[] der, final int line) {
        final List<X509Certificate> found = new ArrayList<>();
        try {
            // With any other first byte, the JDK would search the content for blocks.
            if (der.length > 0 && der[0] == DER_SEQUENCE) {
                for (final Certificate each :
                        CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(der))) {
                    found.add((X509Certificate) each);
                }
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

    private static List<Block> blocks(final byte[] file) {
        final String text = asciiOf(file);
        final List<Block> blocks = new ArrayList<>();
        int line = 1;
        int at = 0;
        for (int begin = text.indexOf(BEGIN); begin >= 0; begin = text.indexOf(BEGIN, at)) {
            line = skip(text.substring(at, begin), line);
            final String label = labelAt(text, begin + BEGIN.length(), line);
            final int body = begin + BEGIN.length() + label.length() + DASHES.length();
            final String last = "-----END " + label + DASHES;
            final int end = text.indexOf(DASHES, body);
            if (!text.startsWith(last, end)) {
                throw refused(line, "the " + label + " that begins here does not end with " + last);
            }
            final Block block = new Block(label, line, text.substring(body, end));
            if (!CERTIFICATES.contains(label) && !block.isKey() && !label.endsWith("PARAMETERS")) {
                throw refused(line, "a " + label + " has no effect here: keep only certificates and a private key");
            }
            blocks.add(block);
            line += breaksIn(block.body);
            at = end + last.length();
        }
        skip(text.substring(at), line);
        return blocks;
    }

    private static String labelAt(final String text, final int start, final int line) {
        int end = start;
        while (end < text.length() && end - start < LABEL_MAX && isOfLabel(text.charAt(end))) {
            end++;
        }
        if (!text.startsWith(DASHES, end)) {
            throw damagedBoundary(line);
        }
        return text.substring(start, end);
    }

    private static boolean isOfLabel(final char letter) {
        return letter == ' ' || (letter >= 'A' && letter <= 'Z') || (letter >= '0' && letter <= '9');
    }

    /** Passes over text between blocks, which OpenSSL writes too. Returns the line in which it ends. */
    private static int skip(final String between, final int firstLine) {
        for (final String remains : REMAINS) {
            final int at = between.indexOf(remains);
            if (at >= 0) {
                throw damagedBoundary(firstLine + breaksIn(between.substring(0, at)));
            }
        }
        return firstLine + breaksIn(between);
    }

    private static int breaksIn(final String text) {
        return text.length() - text.replace("\n", "").length();
    }

    /**
     * The lines without comments. All that matters is ASCII, so it is enough to drop the bytes of byte order marks and
     * of spaces that do not break, and the zeros of UTF-16. That also reads files that were joined from two encodings.
     */
    private static String asciiOf(final byte[] file) {
        final StringBuilder ascii = new StringBuilder(file.length);
        for (final byte each : file) {
            if (each > 0) {
                ascii.append((char) each);
            } else if (each == (byte) 0xA0) {
                ascii.append(' ');
            }
        }
        final StringBuilder text = new StringBuilder(ascii.length());
        for (final String line : ascii.toString().lines().toList()) {
            text.append(line.stripLeading().startsWith("#") ? "" : line).append('\n');
        }
        return text.toString();
    }

    private static IllegalArgumentException damagedBoundary(final int line) {
        return refused(
                line, "a block must stand between -----BEGIN NAME----- and -----END NAME-----, with all these dashes");
    }

    private static IllegalArgumentException refused(final int line, final String rule) {
        return new IllegalArgumentException("line " + line + ": " + rule);
    }
}
