/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;

/**
 * All that leads a replica to the chosen state.
 *
 * @param snapshot the state from which the entries begin; null if the replica has that state itself
 */
record Missed(ByteSource snapshot, LogTail.Received entries) {}
