import io.totemic.simulation.kit.Seeds
import io.totemic.simulation.kit.SimulatedCluster.nodes
import org.scalatest.funsuite.AnyFunSuite
import org.scalatest.matchers.should.Matchers

import scala.collection.mutable
import scala.concurrent.duration._
import scala.jdk.DurationConverters._

class GreeterSpec extends AnyFunSuite with Matchers {
  test("only the majority greets") {
    Seeds.ofNodes(3).count(10).check { cluster =>
      val heard = mutable.Set.empty[String]
      cluster.spawnOnEach("greeter", node => Greeter(node, heard += _))
      cluster.start().awaitOneRing().runFor(20.seconds.toJava)
      heard should contain("a new greeter has taken over")

      cluster.partition(nodes(1), nodes(2, 3)).runFor(30.seconds.toJava)
      heard.clear()
      cluster.runFor(5.seconds.toJava)

      cluster.expectNotQuorate(1).expectQuorate(2, 3)
      heard should (be(Set("hello from node 2")) or be(Set("hello from node 3")))
    }
  }
}
