/** What the fault of one host costs the others, and that a healthy host is never taken for a faulty one. */
package io.totemic.systemtests.outages;
