/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package shop;

import io.totemic.client.Coordinator;
import io.totemic.queue.Job;
import io.totemic.queue.WorkQueue;
import io.totemic.spring.JobListener;
import io.totemic.spring.RepeatedJob;
import java.io.File;
import java.util.UUID;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The old release of the script "deploy", which makes the new one by editing the lines that are marked. */
@SpringBootApplication
@EnableScheduling
public class Mailer {

    public record Mail(String id) {} // gains a field

    @Component
    public static class Work {
        private final WorkQueue<Mail> mails;
        private final JdbcTemplate database;

        Work(Coordinator totemic, JdbcTemplate database) {
            mails = totemic.queue("mails", Mail.class);
            this.database = database;
        }

        @Scheduled(fixedDelay = 60)
        public void order() {
            if (new File("load").exists()) {
                Mail mail = new Mail(UUID.randomUUID().toString()); // gains a field
                mails.put(mail).toCompletableFuture().join();
                database.update("insert into ordered values (?)", mail.id());
            }
        }

        /** Uses the database at its beginning and at its end, in one transaction. */
        @JobListener("mails")
        @Transactional
        public void send(Job<Mail> job) throws InterruptedException {
            System.out.println("BEGUN " + database.queryForObject("select 1", Integer.class));
            Thread.sleep(job.value().id().startsWith("00") ? 4_000 : 300);
            database.update("insert into sent values (?, ?)", job.value().id(), job.attempt());
        }

        @RepeatedJob(cron = "*/4 * * * * *") // changes
        public void report(Job<String> run) {
            database.update(
                    "insert into runs values (?, ?, ?)", run.due().getEpochSecond(), run.skipped(), run.attempt());
        }

        @RepeatedJob(every = "1h") // goes
        public void retired() {}
    }

    public static void main(String[] args) {
        SpringApplication.run(Mailer.class, args);
    }
}
