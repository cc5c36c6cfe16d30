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
 * Brings the code that the ring and the C clients may need into memory. A process that has locked its memory keeps each
 * mapped page from its first use on, so it is enough to map each file and to read it once.
 */
final class ResidentCode {
    /**
     * Only HTTP, metrics, the values of applications and commands use these. A thread that waits for a jar holds up no
     * other, whereas one that waits for a class of the JDK keeps the whole JVM from collecting garbage.
     */
    private static final Pattern LEFT_ON_DISK = Pattern.compile("(pekko-(http|stream|protobuf|management|parsing)"
            + "|parboiled|spray|ssl-config|jackson|lz4|micrometer|prometheus|picocli|bcpkix|bcutil).*");

    private static final String BOUNCY_CASTLE = "bcprov";

    private static final Set<String> MODULES = Set.of(
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "jdk.management",
            "jdk.net",
            "jdk.unsupported");

    /** A readable part of a native library or a class archive in {@code /proc/self/maps}. */
    private static final Pattern PROGRAM = Pattern.compile("(\\w+)-(\\w+) r.* /.*\\.(jsa|so[.0-9]*)");

    private static final int BLOCK_BYTES = 64 * 1024;

    /** A mapping ends when nothing refers to it. Guarded by the class. */
    private static final List<MappedByteBuffer> MAPPED = new ArrayList<>();

    private ResidentCode() {}

    /**
     * Must come after the start has loaded all native libraries.
     *
     * @param withBouncyCastle whether frames are encrypted by that library
     * @throws IOException if a file cannot be read
     */
    static synchronized void load(final boolean withBouncyCastle) throws IOException {
        for (final Path jar : jars()) {
            final String name = jar.getFileName().toString();
            if (name.startsWith(BOUNCY_CASTLE)
                    ? withBouncyCastle
                    : !LEFT_ON_DISK.matcher(name).matches()) {
                map(jar).load();
            }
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

    /** Reads them where they are mapped already: a second mapping would count twice in the resident size. */
    private static void loadPrograms() throws IOException {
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
        final BitSet pages = new JavaImage(image).pagesOf(MODULES);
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
