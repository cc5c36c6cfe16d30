/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** The key files of the nodes of a ring, and the command that changes the key. */
public final class RingKeys {

    private static final int SECRET_BYTES = 256;

    private final Ring ring;

    private RingKeys(final Ring ring) {
        this.ring = ring;
    }

    /**
     * Gives each node a key file of its own, with the same key.
     *
     * @param configuration of all nodes, without encryption
     * @param factor distinguishes the key from others
     */
    public static RingKeys configure(final Ring ring, final CorosyncConf configuration, final int factor)
            throws IOException {
        final RingKeys keys = new RingKeys(ring);
        for (final int node : ring.nodes()) {
            write(keys.file(node), factor);
            ring.configure(
                    node,
                    configuration
                            .toString()
                            .replace(
                                    "    secauth: off\n",
                                    "    crypto_cipher: aes256\n    keyfile: " + keys.file(node) + "\n"));
        }
        return keys;
    }

    /** Puts another key next to that of each node. */
    public void writeNext(final int factor) throws IOException {
        for (final int node : ring.nodes()) {
            write(next(node), factor);
        }
    }

    /** Runs a step of {@code totemic rekey} at a node. */
    public Commands.Output rekey(final int node, final String step) throws InterruptedException {
        final List<String> command = new ArrayList<>(Commands.totemic("rekey", step));
        command.addAll(ring.arguments(node));
        return Commands.run(ring.withState(node, command), ring.directory());
    }

    /** The key file of a node. */
    public Path file(final int node) {
        return ring.directory().resolve("authkey-" + node);
    }

    /** The file of the key that is to replace it. */
    public Path next(final int node) {
        return ring.directory().resolve("authkey-" + node + ".next");
    }

    /** No secrets: whoever can read the source may know them. */
    public static byte[] secret(final int factor) {
        final byte[] secret = new byte[SECRET_BYTES];
        for (int i = 0; i < secret.length; i++) {
            secret[i] = (byte) (factor * i);
        }
        return secret;
    }

    private static void write(final Path file, final int factor) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(file, secret(factor));
    }
}
