/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.config.KeySource;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.crypto.ClusterKey;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Creates the key of a cluster, like corosync-keygen, except that it never replaces an existing one. Source:
 * corosync-keygen(8).
 */
@Command(
        name = "keygen",
        mixinStandardHelpOptions = true,
        description = "Create the key of a cluster: a file of random bytes, of which each node needs a copy.",
        exitCodeOnInvalidInput = KeygenCommand.REFUSED,
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:the key was written",
            "1:an option, the size or the source of random bytes is invalid",
            "2:the file already exists or cannot be created",
            "3:the file cannot be protected",
            "4:the file cannot be written"
        })
public final class KeygenCommand implements Callable<Integer> {

    static final int REFUSED = 1;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(
            names = {"-k", "--key-file"},
            paramLabel = "FILE",
            defaultValue = KeySource.DEFAULT_FILE,
            description = "File to create; ${DEFAULT-VALUE} by default.")
    private Path keyFile;

    @Option(
            names = {"-s", "--size"},
            paramLabel = "BYTES",
            defaultValue = "256",
            description = "Length of the key in bytes, 128..4096; ${DEFAULT-VALUE} by default.")
    private int sizeBytes;

    @Option(
            names = {"-r", "--random-file"},
            paramLabel = "FILE",
            defaultValue = "/dev/urandom",
            description = "Source of the random bytes; ${DEFAULT-VALUE} by default.")
    private Path randomFile;

    @Option(
            names = {"-l", "--less-secure"},
            description = "Has no effect; accepted for compatibility with corosync-keygen.")
    void lessSecure(final boolean isWanted) {
        // The random bytes of the kernel are always secure enough.
    }

    @Override
    public Integer call() {
        final PrintWriter out = specification.commandLine().getOut();
        final PrintWriter err = specification.commandLine().getErr();
        out.println("Totemic authentication key generator.");
        if (sizeBytes < ClusterKey.SECRET_MIN_BYTES || sizeBytes > ClusterKey.SECRET_MAX_BYTES) {
            err.println("--size is " + sizeBytes + ", must be " + ClusterKey.SECRET_MIN_BYTES + ".."
                    + ClusterKey.SECRET_MAX_BYTES);
            return REFUSED;
        }
        out.println("Gathering " + sizeBytes * Byte.SIZE + " bits for key from " + randomFile + ".");
        final byte[] secret;
        try {
            secret = randomBytes();
        } catch (final IOException noneThere) {
            err.println("Random bytes cannot be read from " + randomFile + ": " + noneThere);
            return REFUSED;
        }
        out.println("Writing corosync key to " + keyFile + ".");
        out.flush();
        try {
            KeyFile.create(keyFile, secret);
            return ExitStatus.OK;
        } catch (final KeyFile.Failure failure) {
            err.println(
                    failure.getCause() instanceof FileAlreadyExistsException
                            ? keyFile + " already exists and is not replaced: nodes with the old key and nodes with"
                                    + " the new one could not communicate"
                            : keyFile + " cannot be written: " + failure.getMessage());
            return failure.exitStatus();
        } catch (final IOException notClosed) {
            err.println(keyFile + " cannot be written: " + notClosed);
            return KeyFile.NOT_WRITTEN;
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    private byte[] randomBytes() throws IOException {
        try (InputStream in = Files.newInputStream(randomFile)) {
            final byte[] bytes = in.readNBytes(sizeBytes);
            if (bytes.length < sizeBytes) {
                throw new EOFException("it has only " + bytes.length + " bytes");
            }
            return bytes;
        }
    }
}
