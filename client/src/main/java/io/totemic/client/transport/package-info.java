/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** How calls reach a node: sockets, TLS and HTTP. */
package io.totemic.client.transport;
