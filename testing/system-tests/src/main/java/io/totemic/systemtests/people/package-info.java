/** What operators do to clusters of real processes: reused hosts, wrong volumes, edited files, upgrades. */
package io.totemic.systemtests.people;
