/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Brings the code that a daemon may need into memory. A process that has locked its memory keeps each mapped page from
 * its first use on, so it is enough to map each file and to read it once.
 *
 * <p>That includes code which the ring never runs. A thread that waits for a jar holds the lock of that jar, which each
 * search for a class in a later jar needs. One that waits for a class of the JDK keeps the JVM from collecting garbage.
 */
final class ResidentCode {
    /** Modules of the JDK, and single packages of those that are large. */
    static final Set<String> OF_JDK = Set.of(
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "jdk.management",
            "jdk.net",
            "jdk.unsupported",
            // Jackson looks for these.
            "java.sql",
            "java.desktop/java/beans",
            "java.xml/org/w3c/dom",
            // The search for an algorithm loads each provider.
            "java.security.jgss/sun/security/jgss",
            "java.security.sasl",
            "java.smartcardio",
            "java.xml.crypto/org/jcp/xml/dsig/internal/dom",
            "jdk.crypto.cryptoki",
            "jdk.security.jgss");

    /** A readable part of a native library or a class archive in {@code /proc/self/maps}. */
    private static final Pattern PROGRAM = Pattern.compile("(\\w+)-(\\w+) r.* /.*\\.(jsa|so[.0-9]*)");

    private static final int BLOCK_BYTES = 64 * 1024;

    /** A mapping ends when nothing refers to it. Guarded by the class. */
    private static final List<MappedByteBuffer> MAPPED = new ArrayList<>();

    private ResidentCode() {}

    /**
     * Loads the jars, the classes of the JDK, and the programs so far.
     *
     * @throws IOException if a file cannot be read
     */
    static synchronized void load() throws IOException {
        for (final Path jar : jars()) {
            map(jar).load();
        }
        loadPrograms();
        loadModules();
    }

    /** Also opens those that no class has come from yet. A search for a class would otherwise do that later. */
    private static List<Path> jars() throws IOException {
        final List<Path> jars = new ArrayList<>();
        for (final URL manifest : Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"))) {
            if (manifest.openConnection() instanceof JarURLConnection inJar) {
                try {
                    jars.add(Path.of(inJar.getJarFileURL().toURI()));
                } catch (final URISyntaxException odd) {
                    throw new IOException(odd);
                }
            }
        }
        return jars;
    }

    /**
     * Reads the native libraries and class archives where they are mapped already: a second mapping would count twice
     * in the resident size.
     */
    static void loadPrograms() throws IOException {
        final ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
        try (FileChannel memory = FileChannel.open(Path.of("/proc/self/mem"))) {
            for (final String line : Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)) {
                final Matcher part = PROGRAM.matcher(line);
                if (part.matches()) {
                    final long end = Long.parseLong(part.group(2), 16);
                    for (long at = Long.parseLong(part.group(1), 16); at < end; at += BLOCK_BYTES) {
                        memory.read(block.clear().limit((int) Math.min(BLOCK_BYTES, end - at)), at);
                    }
                }
            }
        }
    }

    private static void loadModules() throws IOException {
        final MappedByteBuffer image = map(Path.of(System.getProperty("java.home"), "lib", "modules"));
        final BitSet pages = new JavaImage(image).pagesOf(OF_JDK);
        for (int first = pages.nextSetBit(0); first >= 0; first = pages.nextSetBit(pages.nextClearBit(first))) {
            final int from = first * JavaImage.PAGE_BYTES;
            final int to = Math.min(image.capacity(), pages.nextClearBit(first) * JavaImage.PAGE_BYTES);
            image.slice(from, to - from).load();
        }
    }

    private static MappedByteBuffer map(final Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            final MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            MAPPED.add(mapped);
            return mapped;
        }
    }
}
