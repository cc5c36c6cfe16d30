/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides which frames are genuine, new, and from a peer that is running: {@link io.totemic.totem.link.core.EpochGate}.
 * Pure functions that know neither ciphers nor links.
 */
package io.totemic.totem.link.core;
