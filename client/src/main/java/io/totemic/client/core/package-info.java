/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The pure core of a client's session: {@link io.totemic.client.core.SessionFsm} decides when the client moves. */
package io.totemic.client.core;
