import io.totemic.Totemic
import io.totemic.management.{ManagementServer, ManagementSettings}
import org.apache.pekko.actor.typed.ActorSystem
import org.apache.pekko.actor.typed.scaladsl.Behaviors

import scala.concurrent.Await
import scala.concurrent.duration._
import scala.jdk.FutureConverters._

object Main {
  def main(args: Array[String]): Unit = {
    val system = ActorSystem[Nothing](Behaviors.empty, "greetings")
    val totemic = Totemic.get(system)
    Await.result(totemic.start().asScala, 1.minute)
    totemic.spawn(Greeter(totemic, println), "greeter")
    ManagementServer.serve(totemic, ManagementSettings.at("127.0.0.1", 7625 + totemic.self.value))
  }
}
