/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.client.transport.ServerReply;
import io.totemic.files.PrivateFiles;
import io.totemic.replicated.engine.Backup;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;

/** Downloads a backup. An earlier one under its name is replaced only by one that is complete, checked and on disk. */
final class BackupFetch {

    private BackupFetch() {}

    static Backup fetch(
            final NodeClient node,
            final Path file,
            final boolean mayBePartial,
            final Progress progress,
            final Consumer<String> warnings)
            throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " is not a regular file");
        }
        try (Scratch scratch = new Scratch();
                FileChannel folder = FileChannel.open(file.getParent())) {
            final Path partial = scratch.add(() -> Files.createTempFile(file.getParent(), ".totemic-", ".partial"));
            final Backup backup;
            try (SyncedOutput copy = new SyncedOutput(partial)) {
                try (ServerReply response = node.request("GET", mayBePartial ? "backup?partial=true" : "backup")) {
                    readHeaders(response, progress, warnings);
                    backup = download(response, copy, scratch, progress);
                }
                copy.sync();
            }
            scratch.commit(() -> {
                Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
                PrivateFiles.force(file.getParent(), folder);
                return file;
            });
            return backup;
        }
    }

    private static void readHeaders(
            final ServerReply response, final Progress progress, final Consumer<String> warnings) {
        final String estimate = response.field("Totemic-Estimated-Bytes");
        progress.expect(estimate.matches("\\d{1,18}") ? Long.parseLong(estimate) : 0);
        final String leftOut = response.field("Totemic-Left-Out");
        if (!leftOut.isEmpty()) {
            warnings.accept("The backup is partial: " + URLDecoder.decode(leftOut, StandardCharsets.UTF_8));
        }
    }

    private static Backup download(
            final ServerReply response, final SyncedOutput copy, final Scratch scratch, final Progress progress)
            throws IOException {
        try (InputStream body = new WatchedStream(response.stream(), (bytes, offset, length) -> {
            scratch.check();
            copy.write(bytes, offset, length);
            progress.add(length);
        })) {
            return Backup.verify(body);
        } catch (final IOException e) {
            scratch.check();
            throw new IOException(
                    "the download has failed, and nothing was changed: " + e.getMessage()
                            + ". If the node has broken it off, its log says why",
                    e);
        }
    }
}
