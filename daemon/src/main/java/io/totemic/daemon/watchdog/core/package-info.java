/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides when a monitored resource has failed, and whether the watchdog device is fed.
 *
 * <p>Entry class: {@link io.totemic.daemon.watchdog.core.ResourceWatch}.
 */
package io.totemic.daemon.watchdog.core;
