/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The calls and answers between a client and its node, and their JSON. */
package io.totemic.clientprotocol;
