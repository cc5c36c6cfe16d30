/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.NamePrefix;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Onlooker;
import io.totemic.lock.LockTable.Mode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The locks of one table as those of the JDK. A subclass says how a thread requests a lock and waits for it. */
@InternalApi
public abstract class ThreadLocks {
    /** What became of a request. */
    public sealed interface Outcome {}

    public record Granted(LockGrant grant) implements Outcome {}

    /** With {@code isFinal}, it is useless to try again. */
    public record Refused(String explanation, boolean isFinal) implements Outcome {}

    private final ThreadLocal<Map<String, Hold>> holds = ThreadLocal.withInitial(HashMap::new);

    private final NamePrefix keys;
    private final boolean namesFencesByKeys;

    /** {@link LockEngine#prefixOfKeys} and {@link LockEngine#namesFencesByKeys} explain the arguments. */
    protected ThreadLocks(final NamePrefix keys, final boolean namesFencesByKeys) {
        this.keys = keys;
        this.namesFencesByKeys = namesFencesByKeys;
    }

    /** The timeout is null for a thread that waits as long as necessary. */
    protected abstract Outcome await(String key, Mode mode, Duration timeout);

    protected abstract Outcome awaitInterruptibly(String key, Mode mode, Duration timeout) throws InterruptedException;

    /** Throws {@code IllegalArgumentException} unless a lock can be requested with this key and timeout. */
    public static void check(final String key, final Duration timeout) {
        LockTable.check(key, timeout);
    }

    public final FencedReadWriteLock readWriteLock(final String given) {
        final String key = keys.resolve(given);
        check(key, null);
        return new FencedReadWriteLock(
                new FencedLock(this, key, Mode.SHARED), new FencedLock(this, key, Mode.EXCLUSIVE));
    }

    /** The name of the table that has these locks. */
    protected String table() {
        return LockEngine.DEFAULT_TABLE;
    }

    final Onlooker.Side sideOf(final String key, final boolean isShared) {
        return new Onlooker.Side(table(), key, isShared);
    }

    final String fullNameOf(final String key) {
        return keys.fullNameOf(key);
    }

    final String fenceOf(final String key, final NamePrefix ofMap) {
        return namesFencesByKeys ? key : ofMap.resolve(key);
    }

    /** What the current thread has entered, by key. */
    final Map<String, Hold> holdsOfThread() {
        return holds.get();
    }
}
