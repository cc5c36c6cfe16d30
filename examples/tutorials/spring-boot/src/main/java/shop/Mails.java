package shop;

import io.totemic.client.Coordinator;
import io.totemic.queue.WorkQueue;
import io.totemic.spring.JobListener;
import io.totemic.spring.RepeatedJob;
import org.springframework.web.bind.annotation.*;

@RestController
public class Mails {
    public record Mail(String to) {}

    private final WorkQueue<Mail> mails;

    public Mails(Coordinator coordinator) { mails = coordinator.queue("mails", Mail.class); }

    @PostMapping("/mails/{to}")
    public void order(@PathVariable String to) { mails.putAndWait(new Mail(to)); }

    @JobListener("mails")
    public void send(Mail mail) { System.out.println("sending a mail to " + mail.to()); }

    @RepeatedJob(cron = "${digest.cron:0 0 2 * * *}", zone = "Europe/Berlin")
    public void digest() { order("everybody"); }
}
