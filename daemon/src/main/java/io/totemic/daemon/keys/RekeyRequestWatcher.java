/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import io.totemic.Keys;
import io.totemic.async.DaemonThreads;
import io.totemic.config.ConfigException;
import io.totemic.config.KeySource;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Executes requests about keys that an operator on this host places in the state directory. Checks for them once per
 * second.
 */
public final class RekeyRequestWatcher implements AutoCloseable {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");
    private static final long INTERVAL_MS = 1_000;
    private static final long ANSWER_LIMIT_S = 10;

    private final RekeyFiles files;
    private final Keys keys;
    private final Supplier<KeySource> source;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("rekey-desk"));

    /** The attributes that the key file had when the node last had its key; only for the executor's thread. */
    private Optional<Map<String, Object>> knownFile = Optional.empty();

    /** Starts watching at once. */
    @SuppressWarnings("FutureReturnValueIgnored") // runs until close()
    public RekeyRequestWatcher(final RekeyFiles files, final Keys keys, final Supplier<KeySource> source) {
        this.files = files;
        this.keys = keys;
        this.source = source;
        executor.scheduleWithFixedDelay(this::look, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private void look() {
        try {
            final String request = files.takeRequest();
            if (request != null) {
                final String[] words = request.strip().split(" ", -1);
                if (words.length == 2) {
                    TOTEM.info("Keys: an operator asks for {}", words[1]);
                    files.answer(words[0] + " " + answer(words[1]));
                }
            }
            loadKeyIfSeparated();
        } catch (final IOException | RuntimeException failure) {
            TOTEM.error("Keys: a request in {} cannot be answered: {}", files, failure.toString());
        }
    }

    /**
     * While this node does not hear all others, they may reload their files and change the key, and without the new one
     * it could not hear them again. So it accepts the key that is in the key file now.
     */
    private void loadKeyIfSeparated() {
        final Optional<Map<String, Object>> file = source.get().path().flatMap(RekeyRequestWatcher::attributesOf);
        if (file.isEmpty() || file.equals(knownFile)) {
            // Asking for the status would wake three threads of an idle node.
            return;
        }
        final KeyStatus status = keys.status()
                .toCompletableFuture()
                .orTimeout(ANSWER_LIMIT_S, TimeUnit.SECONDS)
                .join();
        final boolean isSeparated =
                status.nodes().stream().anyMatch(node -> node.keys().isEmpty());
        if (!status.isEncrypted()) {
            knownFile = file;
        } else if (status.live().size() == 1) {
            try {
                final ClusterKey key = source.get().load();
                if (status.live().contains(key.keyId())) {
                    knownFile = file;
                } else if (isSeparated) {
                    keys.load(key);
                }
            } catch (final ConfigException unreadable) {
                // It may be written at this moment. A reload reports what is wrong with it.
            }
        }
    }

    private static Optional<Map<String, Object>> attributesOf(final Path file) {
        try {
            return Optional.of(Files.readAttributes(file, "lastModifiedTime,size,fileKey"));
        } catch (final IOException missing) {
            return Optional.empty();
        }
    }

    private String answer(final String word) {
        try {
            return done(word)
                    .toCompletableFuture()
                    .orTimeout(ANSWER_LIMIT_S, TimeUnit.SECONDS)
                    .join();
        } catch (final ConfigException refused) {
            return text(new KeyChange.Refused(refused.getMessage()));
        } catch (final RuntimeException failure) {
            return "try-again the node does not answer: " + failure.getMessage();
        }
    }

    private CompletionStage<String> done(final String word) {
        return switch (word) {
            case "status" -> keys.status().thenApply(status -> "made " + text(status));
            case "load" ->
                source.get()
                        .next()
                        .map(next -> keys.load(next.load()))
                        .orElseGet(() -> refused("the key is in the configuration, must be in a file (totem.keyfile)"
                                + " to be changed"))
                        .thenApply(RekeyRequestWatcher::text);
            case "activate" -> with(1, "no second key is loaded");
            case "rollback" -> with(0, "there is no key");
            case "retire" ->
                keys.status()
                        .thenCompose(status -> status.live().stream()
                                .filter(keyId -> keyId != status.own().active())
                                .findFirst()
                                .map(keys::retire)
                                .orElseGet(() -> refused("no second key is loaded")))
                        .thenApply(RekeyRequestWatcher::text);
            default -> refused("there is no " + word).thenApply(RekeyRequestWatcher::text);
        };
    }

    private CompletionStage<String> with(final int place, final String otherwise) {
        return keys.status()
                .thenCompose(status -> status.live().size() > place
                        ? keys.activate(status.live().get(place))
                        : refused(otherwise))
                .thenApply(RekeyRequestWatcher::text);
    }

    private static CompletionStage<KeyChange> refused(final String rule) {
        return CompletableFuture.completedFuture(new KeyChange.Refused(rule));
    }

    private static String text(final KeyChange change) {
        if (change instanceof KeyChange.Made made) {
            return "made activation " + made.state().activation() + ", frames are sealed with key "
                    + ClusterKey.idText(made.state().active())
                    + (made.notHeard().isEmpty() ? "" : "; not heard: nodes " + made.notHeard());
        }
        return change instanceof KeyChange.Refused refused
                ? "refused " + refused.rule()
                : "try-again " + ((KeyChange.TryAgain) change).why();
    }

    private static String text(final KeyStatus status) {
        if (!status.isEncrypted()) {
            return "frames are not encrypted (totem.secauth: off)";
        }
        return "activation " + status.own().activation()
                + status.nodes().stream()
                        .map(node -> "\n  node " + node.node()
                                + node.keys()
                                        .map(each -> " seals with "
                                                + ClusterKey.idText(each.state().active()) + ", has loaded "
                                                + names(each.live()))
                                        .orElse(" is not heard"))
                        .collect(Collectors.joining());
    }

    private static String names(final List<Integer> keyIds) {
        return keyIds.stream().map(ClusterKey::idText).collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
