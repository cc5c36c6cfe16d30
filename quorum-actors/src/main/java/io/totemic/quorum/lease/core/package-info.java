/** The lease protocol: promises, pulses, and exclusion for silence. No clock, thread or IO. */
package io.totemic.quorum.lease.core;
