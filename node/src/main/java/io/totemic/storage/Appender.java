/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.protocol.Invariants;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Appends to one {@link RecordFile}: through the {@link NodeLog} if that takes the bytes, and otherwise directly. A
 * direct write also takes along all that is only in the log, which makes it a <i>checkpoint</i>.
 *
 * <pre>
 * stage       bytes go to   input                                      next
 * UNUSABLE    nowhere       the file is replaced                       WHOLE
 * WHOLE       the file      an append that may share the log           ANCHORING
 * ANCHORING   the file      the log has synced the anchor              ANCHORED; WHOLE if it has failed
 * ANCHORED    the file      the file has synced its mark               CONTINUED
 * CONTINUED   the log       an append that may not share, or the end   WHOLE, after a checkpoint
 * any                       a write to the file fails                  UNUSABLE
 * </pre>
 *
 * <p>Safe from any thread.
 */
final class Appender {

    private enum Stage {
        UNUSABLE,
        WHOLE,
        ANCHORING,
        ANCHORED,
        CONTINUED
    }

    private final class Append implements NodeLog.Outcome {
        private final LogPart part;
        private final CompletableFuture<Void> stored = new CompletableFuture<>();
        private boolean isSynced;

        private Append(final LogPart part) {
            this.part = part;
        }

        @Override
        public void onOver(final boolean isInLog) {
            if (isInLog) {
                onSynced(List.of(this));
            } else {
                checkpoint();
            }
        }
    }

    private final String name;
    private final NodeLog log;

    /** Runs a task with the file after those that were submitted before. */
    private final Consumer<RecordFiles.Task<Void>> tasks;

    /** The bytes that the file lacks. */
    private List<byte[]> unfiled = new ArrayList<>();

    /** The appends that have not been answered, in their order. */
    private final ArrayDeque<Append> open = new ArrayDeque<>();

    private Stage stage = Stage.UNUSABLE;
    private Throwable failure;
    private int salt;
    private long end;
    private boolean mayShare;
    private boolean isFinished;
    private boolean isWriteDue;

    Appender(final String name, final NodeLog log, final Consumer<RecordFiles.Task<Void>> tasks) {
        this.name = name;
        this.log = log;
        this.tasks = tasks;
    }

    /** Called in the task that has replaced the file. Appends that are still open are never answered. */
    synchronized void onReplaced(final RecordFile file) {
        stage = Stage.WHOLE;
        salt = file.salt();
        end = file.contentBytes();
        unfiled = new ArrayList<>();
        open.clear();
    }

    /** Called in the task that is about to replace or delete the file, which cannot be appended to if that fails. */
    synchronized void onReplacing() {
        stage = Stage.UNUSABLE;
        failure = new IOException("its last replacement has failed");
    }

    /** See {@link RecordFiles.Turn#append}. */
    synchronized CompletionStage<Void> append(final byte[] bytes, final boolean isSharingAllowed) {
        if (stage == Stage.UNUSABLE) {
            Invariants.check(failure != null, "%s is appended to before it was replaced", name);
            return CompletableFuture.failedFuture(failure);
        }
        mayShare = isSharingAllowed && !isFinished;
        final Append append = new Append(new LogPart(name, salt, end, bytes));
        end += bytes.length;
        unfiled.add(bytes);
        open.addLast(append);
        if (stage != Stage.CONTINUED || !mayShare || !log.offer(append.part, append)) {
            checkpoint();
        }
        if (stage == Stage.WHOLE && mayShare) {
            final int ofAnchor = salt;
            if (log.offerAnchor(LogPart.anchor(name, salt), this::checkpoint, synced -> onAnchored(ofAnchor, synced))) {
                stage = Stage.ANCHORING;
            }
        }
        return append.stored;
    }

    private synchronized void onAnchored(final int ofAnchor, final boolean isSynced) {
        if (stage == Stage.ANCHORING && salt == ofAnchor) {
            stage = isSynced ? Stage.ANCHORED : Stage.WHOLE;
        }
    }

    /** From now on the file has all its records. It has them when the tasks that were submitted so far are over. */
    synchronized void finish() {
        isFinished = true;
        mayShare = false;
        if (stage != Stage.UNUSABLE && stage != Stage.WHOLE) {
            checkpoint();
        }
    }

    private synchronized void checkpoint() {
        if (!isWriteDue && (!unfiled.isEmpty() || !mayShare)) {
            isWriteDue = true;
            tasks.accept(file -> {
                try {
                    write(file);
                } catch (final IOException | RuntimeException | Error e) {
                    // Whatever has failed, the file now lacks bytes, and no later ones may follow.
                    onFailed(e);
                }
                return null;
            });
        }
    }

    private void write(final RecordFile file) throws IOException {
        final List<byte[]> parts;
        final List<Append> answered;
        final Stage before;
        final boolean isShared;
        synchronized (this) {
            isWriteDue = false;
            if (stage == Stage.UNUSABLE) {
                return;
            }
            parts = unfiled;
            unfiled = new ArrayList<>();
            answered = List.copyOf(open);
            before = stage;
            isShared = mayShare;
            // No anchor may be offered until the old one is released.
            stage = isShared || before == Stage.WHOLE ? before : Stage.ANCHORED;
        }
        if (!parts.isEmpty()) {
            file.append(parts);
            log.onFiled(name, file.contentBytes());
            onSynced(answered);
        }
        if (isShared && before == Stage.ANCHORED) {
            file.markContinued(true);
            enter(Stage.CONTINUED);
        } else if (!isShared && before != Stage.WHOLE) {
            file.markContinued(false);
            log.release(name);
            enter(Stage.WHOLE);
        }
    }

    private synchronized void enter(final Stage next) {
        stage = next;
    }

    /** An append is stored only if all before it are, because nothing after a hole is read. */
    private void onSynced(final List<Append> synced) {
        final List<Append> answered = new ArrayList<>(synced.size());
        synchronized (this) {
            synced.forEach(append -> append.isSynced = true);
            while (!open.isEmpty() && open.getFirst().isSynced) {
                answered.add(open.removeFirst());
            }
        }
        answered.forEach(append -> append.stored.complete(null));
    }

    /** The log keeps its parts of this file until the file is replaced. */
    private void onFailed(final Throwable cause) {
        final List<Append> failed;
        synchronized (this) {
            stage = Stage.UNUSABLE;
            failure = cause;
            unfiled = new ArrayList<>();
            failed = List.copyOf(open);
            open.clear();
        }
        failed.forEach(append -> append.stored.completeExceptionally(cause));
    }
}
