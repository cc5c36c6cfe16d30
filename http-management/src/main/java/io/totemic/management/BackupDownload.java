/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.replicated.engine.BackupWriter;
import io.totemic.replicated.engine.Backups;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;

/** The response that carries a backup. Its pieces are encoded as fast as the client takes them. */
final class BackupDownload {

    private static final Logger LOG = NodeLoggers.get("totemic.REPLICA");

    /** The states are kept until the client has them, so one that takes nothing for this long is cut off. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Clients and proxies refuse long headers. */
    private static final int LEFT_OUT_CHARACTERS_MAX = 3_000;

    private BackupDownload() {}

    /** Closes the writer when the download ends, or if it never begins. */
    @SuppressWarnings("FutureReturnValueIgnored") // only a timer
    static HttpResponse of(final BackupWriter writer) {
        final CompletableFuture<Void> begun =
                new CompletableFuture<Void>().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        begun.exceptionally(never -> {
            writer.close();
            return null;
        });
        final Source<ByteString, ?> pieces = Source.unfoldResource(
                        () -> {
                            begun.complete(null);
                            return writer;
                        },
                        BackupDownload::next,
                        BackupWriter::close)
                .backpressureTimeout(PATIENCE);
        final HttpResponse response = HttpResponse.create()
                .addHeader(RawHeader.create("Totemic-Estimated-Bytes", Long.toString(writer.estimatedBytes())))
                .withEntity(HttpEntities.createChunked(ContentTypes.APPLICATION_OCTET_STREAM, pieces));
        return writer.leftOut().isEmpty()
                ? response
                : response.addHeader(RawHeader.create("Totemic-Left-Out", leftOut(writer)));
    }

    private static Optional<ByteString> next(final BackupWriter writer) throws IOException {
        try {
            return writer.next().map(ByteString::fromArrayUnsafe);
        } catch (final IOException | RuntimeException e) {
            LOG.warn("A backup was broken off: {}", e.getMessage());
            throw e;
        }
    }

    private static String leftOut(final BackupWriter writer) {
        final String text = Backups.summaryOf(writer.leftOut());
        return URLEncoder.encode(
                text.length() > LEFT_OUT_CHARACTERS_MAX ? Shown.beginning(text, LEFT_OUT_CHARACTERS_MAX) + "..." : text,
                StandardCharsets.UTF_8);
    }
}
