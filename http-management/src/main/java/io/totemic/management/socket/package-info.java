/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** Sockets and TLS from Netty, within the limits of a node. Source: {@code docs/decisions/0197-netty.md}. */
package io.totemic.management.socket;
