/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Corosync's watchdog service: the daemon feeds a watchdog device while it and the monitored resources are healthy.
 *
 * <p>Entry class: {@link io.totemic.daemon.watchdog.WatchdogService}.
 */
package io.totemic.daemon.watchdog;
