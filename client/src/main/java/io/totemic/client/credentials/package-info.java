/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The files from which a client takes its token and the certificates that it trusts. */
package io.totemic.client.credentials;
