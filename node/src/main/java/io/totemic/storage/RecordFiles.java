/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.ByteSource;
import io.totemic.quorum.RosterStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The record files of a node, each of which has one user at a time. Safe from any thread. */
@InternalApi
public final class RecordFiles {

    /** The nominal length of the log that the files share. The log and its copy in memory grow to twice as much. */
    public static final int LOG_BYTES = 2 * 1024 * 1024;

    /** Leaves room for checksum and endings within the 255 bytes that file systems allow. */
    private static final int READABLE_CHARACTERS = 160;

    /** So many files stay open. Any further one is opened for each task, since a process has few descriptors. */
    static final int OPEN_FILES_MAX = 256;

    private static final String ENDING = ".state";

    /** Something that is done with a file. */
    @FunctionalInterface
    public interface Task<T> {
        /** Called by a thread that may block. */
        T run(RecordFile file) throws IOException;
    }

    /** One user's turn with a file. Its tasks run in order, after the previous user has closed its turn. */
    public final class Turn implements AutoCloseable {
        private final CompletableFuture<Void> closed = new CompletableFuture<>();
        private final boolean isFirst;
        private final String name;

        /** Null until the file is replaced for the first time. */
        private volatile Appender appender;

        /** Whether it has one of the {@code descriptors}. Used only in tasks. */
        private boolean staysOpen;

        private CompletableFuture<RecordFile> idle;

        private Turn(final String title) {
            final CompletableFuture<Void> previous = lastTurns.put(title, closed);
            isFirst = previous == null;
            name = nameOf(title);
            idle = (isFirst ? disk : previous.thenCompose(over -> disk))
                    .thenApply(ready -> new RecordFile(ready, name, log));
        }

        /** Whether nobody has had the file since the node was started. */
        public boolean isFirst() {
            return isFirst;
        }

        /** Runs a task after those before it. The stage fails with what the task throws. */
        public <T> CompletionStage<T> submit(final Task<T> task) {
            return submit(file -> CompletableFuture.completedFuture(file), task);
        }

        /** The same for a task that first waits, without a thread, for the stage that {@code ask} returns. */
        public synchronized <T> CompletionStage<T> submit(
                final Function<RecordFile, CompletableFuture<?>> ask, final Task<T> task) {
            final CompletableFuture<T> result = new CompletableFuture<>();
            final Executor threads = runnable -> disk.join().execute(runnable);
            final Function<RecordFile, RecordFile> run = file -> {
                try {
                    result.complete(run(task, file));
                } catch (final IOException | RuntimeException | Error e) {
                    result.completeExceptionally(e);
                }
                return file;
            };
            idle = idle.thenCompose(file -> stamped.get().thenApply(_ -> file))
                    .thenComposeAsync(
                            file -> {
                                final CompletableFuture<?> allowed = ask.apply(file);
                                return allowed.isDone()
                                        ? CompletableFuture.completedFuture(run.apply(file))
                                        : allowed.thenApplyAsync(now -> run.apply(file), threads);
                            },
                            threads);
            return result;
        }

        private <T> T run(final Task<T> task, final RecordFile file) throws IOException {
            try {
                return task.run(file);
            } finally {
                if (!staysOpen) {
                    file.close();
                }
            }
        }

        /** Called in a task: replaces the file by one with these records. No append may be made meanwhile. */
        public void replace(final RecordFile file, final byte[] first, final List<ByteSource> further)
                throws IOException {
            if (appender == null) {
                appender = new Appender(name, log, this::submit);
                appending.put(name, this);
                staysOpen = descriptors.tryAcquire();
            }
            appender.onReplacing();
            file.replace(first, further);
            appender.onReplaced(file);
        }

        /**
         * Adds bytes to the file, which must have been {@linkplain #replace replaced}. Readers get the bytes of one or
         * more appends as a record. Does not block.
         *
         * @param mayShare whether the bytes may wait in the log of the node, which release 0.6 does not read
         * @return completes on a thread of the disk when these bytes and all before them survive a power failure. After
         *     a failure, the file must be replaced
         */
        public CompletionStage<Void> append(final byte[] bytes, final boolean mayShare) {
            return appender.append(bytes, mayShare);
        }

        /** Deletes the file after the tasks that were submitted. */
        public CompletionStage<Void> delete() {
            return submit(file -> {
                if (appender != null) {
                    appender.onReplacing();
                }
                file.delete();
                return null;
            });
        }

        /** Completes when the file has all its records, or when its disk has failed. */
        private CompletableFuture<Void> finish() {
            if (appender != null && !isAbandoned) {
                appender.finish();
            }
            return this.<Void>submit(file -> null).toCompletableFuture();
        }

        /** Closes the file after the tasks that were submitted. It then needs the log no more. */
        @Override
        public void close() {
            if (appender != null && !isAbandoned) {
                appender.finish();
            }
            submit(file -> {
                        appending.remove(name, this);
                        descriptors.release(staysOpen ? 1 : 0);
                        staysOpen = false;
                        file.close();
                        return null;
                    })
                    .whenComplete((nothing, failure) -> closed.complete(null));
        }
    }

    private final CompletableFuture<Disk> disk = new CompletableFuture<>();
    private final Map<String, CompletableFuture<Void>> lastTurns = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> used = new CompletableFuture<>();
    private final Map<String, Turn> appending = new ConcurrentSkipListMap<>();
    private final Semaphore descriptors = new Semaphore(OPEN_FILES_MAX);
    private volatile List<Path> strays = List.of();
    private volatile NodeLog log;
    private volatile Supplier<CompletableFuture<Void>> stamped = () -> CompletableFuture.completedFuture(null);
    private volatile boolean isAbandoned;

    /** Sets which files other node ids have left in the state directory. Call it before {@link #mount}. */
    public void noteStrays(final List<Path> files) {
        strays = List.copyOf(files);
    }

    /** The file with this title that another node id has left. */
    public Optional<Path> strayOf(final String title) {
        return strays.stream().filter(file -> file.endsWith(nameOf(title))).findFirst();
    }

    /** Sets where the files are. Tasks wait until then. */
    public void mount(final Disk ready) {
        mount(ready, LOG_BYTES);
    }

    /** The same with another nominal length of the log. A simulation gives it a short one, so that it is replaced. */
    public void mount(final Disk ready, final int logBytes) {
        log = new NodeLog(ready, logBytes);
        disk.complete(ready);
    }

    /** The node is about to stop. Its files take their records from the log, and get later ones directly. */
    public CompletionStage<Void> finish() {
        if (log == null || !used.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        log.end();
        return CompletableFuture.allOf(
                        appending.values().stream().map(Turn::finish).toArray(CompletableFuture<?>[]::new))
                .thenCompose(whole -> log.close());
    }

    /** The node gives up its directory, which its successor may open at once. So no checkpoint begins any more. */
    void abandon() {
        isAbandoned = true;
        log.abandon();
    }

    /** Queues for the file with this title, which may be any text. */
    public Turn take(final String title) {
        used.complete(null);
        return new Turn(title);
    }

    /** Runs a task with a file that holds no state, and closes it. The caller runs one task at a time. */
    <T> CompletionStage<T> withOther(final String name, final Task<T> task) {
        return disk.thenCompose(ready -> CompletableFuture.supplyAsync(
                () -> {
                    final RecordFile file = new RecordFile(ready, name);
                    try {
                        try {
                            return task.run(file);
                        } finally {
                            file.close();
                        }
                    } catch (final IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                ready));
    }

    /** Completes when a file is taken for the first time. */
    public CompletionStage<Void> whenUsed() {
        return used.minimalCompletionStage();
    }

    /** The names of the state files, whether or not they are in use. Fails if the disk cannot list them. */
    public CompletionStage<List<String>> names() {
        return disk.thenCompose(ready -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return namesOn(ready);
                    } catch (final IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                ready));
    }

    /** The same for a disk that is not mounted yet. Blocks. */
    static List<String> namesOn(final Disk disk) throws IOException {
        return disk.names().stream().filter(name -> name.endsWith(ENDING)).toList();
    }

    /** The length of the file with this name; 0 if there is none. */
    public CompletionStage<Long> lengthOf(final String name) {
        return withOther(name, RecordFile::lengthBytes);
    }

    /** Decodes the first record of a file. Empty if there is no intact record. Reads the whole file. */
    public <T> CompletionStage<Optional<T>> readFirst(final String name, final Function<byte[], T> decode) {
        return disk.thenCompose(ready -> CompletableFuture.supplyAsync(
                () -> {
                    final List<T> first = new ArrayList<>();
                    new RecordFile(ready, name, log).readInPieces(record -> {
                        if (first.isEmpty()) {
                            first.add(decode.apply(record.takeRest()));
                        }
                    });
                    return first.stream().findFirst();
                },
                ready));
    }

    /** The title of the file with this name, if it can be told from the name. */
    public static Optional<String> titleOf(final String name) {
        final String readable = name.replaceFirst("-\\p{XDigit}{8}\\.state$", "");
        final String ofMap = readable.replaceFirst("_", "/");
        return Stream.of(readable, ofMap, readable.replace('_', ' '), ofMap.replace('_', ' '), ofMap.replace('_', '/'))
                .filter(title -> nameOf(title).equals(name))
                .findFirst();
    }

    /** A name that people recognise. The checksum tells titles apart that differ only in case or in other signs. */
    public static String nameOf(final String title) {
        final String readable = readableOf(title);
        return readable.substring(0, Math.min(readable.length(), READABLE_CHARACTERS)) + "-"
                + HexFormat.of().toHexDigits(RecordFormat.checksum(title.getBytes(StandardCharsets.UTF_8))) + ENDING;
    }

    /** Whether the file with this name may have a title that begins with this short prefix. */
    public static boolean mayHaveTitleWith(final String name, final String prefix) {
        return name.startsWith(readableOf(prefix));
    }

    private static String readableOf(final String title) {
        return title.replaceAll("^\\W|[^\\w.-]", "_");
    }

    /**
     * No task begins before the directory names the cluster whose states it gets. Called before the disk is mounted.
     */
    public void awaitStampOf(final RosterStore rosters) {
        stamped = rosters::stamped;
    }
}
