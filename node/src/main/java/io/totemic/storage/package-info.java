/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Files of checksummed records that survive a power failure, for durable replicas. Start at {@link
 * io.totemic.storage.RecordFile}. All access goes through {@link io.totemic.storage.Disk}, so the simulator runs the
 * same code. Internal; knows nothing of rings or actors.
 */
package io.totemic.storage;
