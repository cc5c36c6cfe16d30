/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Logging for which neither the ring nor a replica ever waits. Internal. */
package io.totemic.log;
