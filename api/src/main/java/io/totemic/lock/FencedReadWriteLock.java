/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import java.util.concurrent.locks.ReadWriteLock;

/**
 * The two sides of one lock. A thread with the write lock may take the read lock too; if it then unlocks the write
 * lock, other readers are admitted, and no writer comes in between. A thread with only the read lock cannot take the
 * write lock.
 */
public record FencedReadWriteLock(FencedLock readLock, FencedLock writeLock) implements ReadWriteLock {}
