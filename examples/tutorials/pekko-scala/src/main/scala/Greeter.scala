import io.totemic.{Group, GroupEvent, TotemicNode}
import io.totemic.singleton.ClusterSingleton
import org.apache.pekko.actor.typed.Behavior
import org.apache.pekko.actor.typed.scaladsl.Behaviors

import scala.concurrent.duration._
import scala.jdk.FutureConverters._

/** What the nodes tell each other. */
sealed trait Greeting
object Greeting {
  final case class Hello(node: Int) extends Greeting
  case object TookOver extends Greeting
}

object Greeter {
  private case object Tick

  /** Spawn this on each node. All of them listen, and one of them greets. */
  def apply(node: TotemicNode, out: String => Unit): Behavior[Group[Greeting]] =
    Behaviors.setup { context =>
      val listener = context.spawn(listening(out), "listener")
      context.pipeToSelf(node.join("greetings", classOf[Greeting], listener).asScala)(_.get)
      Behaviors.receiveMessage { group =>
        context.spawn(ClusterSingleton.create(node, "greeter", () => greeting(node, group)), "singleton")
        Behaviors.empty
      }
    }

  private def greeting(node: TotemicNode, group: Group[Greeting]): Behavior[Tick.type] =
    Behaviors.withTimers { timers =>
      group.multicast(Greeting.TookOver)
      timers.startTimerWithFixedDelay(Tick, 1.second)
      Behaviors.receiveMessage { _ =>
        group.multicast(Greeting.Hello(node.self.value))
        Behaviors.same
      }
    }

  private def listening(out: String => Unit): Behavior[GroupEvent[Greeting]] =
    Behaviors.receiveMessage {
      case delivered: GroupEvent.Delivered[Greeting] =>
        delivered.message match {
          case Greeting.Hello(node) => out(s"hello from node $node")
          case Greeting.TookOver    => out("a new greeter has taken over")
        }
        Behaviors.same
      case _ => Behaviors.same
    }
}
