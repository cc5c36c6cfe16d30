/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.types

import com.fasterxml.jackson.annotation.{JsonSubTypes, JsonTypeInfo}
import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.dataformat.cbor.CBORFactory
import io.totemic.{PayloadType, UnreadableMessageException, UnsendableMessageException}
import io.totemic.payload.{PlainPayloads, SerializedPayloads}
import org.apache.pekko.actor.typed.{ActorRef, ActorSystem}
import org.apache.pekko.actor.typed.scaladsl.Behaviors
import org.scalatest.matchers.should.Matchers
import org.scalatest.wordspec.AnyWordSpec

import java.util.concurrent.atomic.AtomicBoolean
import scala.concurrent.{Await, ExecutionContext, Future}
import scala.concurrent.duration._
import scala.reflect.{classTag, ClassTag}

sealed trait Payment
object Payment {
  final case class Card(number: String) extends Payment
  case object Cash extends Payment
  sealed trait Deferred extends Payment
  final case class Invoice(days: Int) extends Deferred
}
final case class Split(parts: List[Payment]) extends Payment
object Vouchers {
  case object Gift extends Payment
}
final case class Order(first: Payment, second: Option[Payment], byShop: Map[String, Payment], all: Set[Payment])

object Shop {
  sealed abstract class Size(val box: Box)
  case object Small extends Size(Box(1))
  final case class Custom(width: Int) extends Size(Box(width))
  final case class Box(width: Int)

  object Till {
    sealed trait State
    case object Open extends State
  }
  case object Closed extends Till.State
  final case class Ask(replyTo: ActorRef[String]) extends Till.State
}

sealed trait Result[+A]
final case class Found[A](value: A) extends Result[A]
case object Missing extends Result[Nothing]
final case class Search(result: Result[Shop.Box])

@JsonSubTypes(Array(new JsonSubTypes.Type(value = classOf[Renamed], name = "Former")))
sealed trait Changed
final case class Renamed(number: Int) extends Changed

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes(Array(new JsonSubTypes.Type(classOf[Marked]), new JsonSubTypes.Type(classOf[Blank.type])))
sealed trait Annotated
final case class Marked(number: Int) extends Annotated
case object Blank extends Annotated

sealed trait Clash
object Clash {
  final case class Twin(number: Int) extends Clash
}
final case class Twin(number: Int) extends Clash
final class Ordinary extends Clash

object Stranger {
  SealedTypesSpec.isStrangerInitialised.set(true)
}

object SealedTypesSpec {
  val isStrangerInitialised = new AtomicBoolean
}

/** The expected texts are the CBOR as JSON. They are stored, so they must never change. */
final class SealedTypesSpec extends AnyWordSpec with Matchers {
  private val json = new ObjectMapper
  private val cbor = new ObjectMapper(new CBORFactory)

  "A sealed type of Scala" should {

    "name each case relative to itself" in {
      travels[Payment](Payment.Card("4"), """["Card",{"number":"4"}]""")
      travels[Payment](Payment.Cash, """["Cash",{}]""")
      travels[Payment](Payment.Invoice(30), """["Invoice",{"days":30}]""")
      travels[Payment.Deferred](Payment.Invoice(30), """["Invoice",{"days":30}]""")
      travels[Payment](Split(List(Payment.Cash)), """["Split",{"parts":[["Cash",{}]]}]""")
      travels[Payment](Vouchers.Gift, """["Vouchers$Gift",{}]""")
      travels[Shop.Till.State](Shop.Till.Open, """["Open",{}]""")
      travels[Shop.Till.State](Shop.Closed, """["Closed",{}]""")
    }

    "be an abstract class with parameters" in {
      travels[Shop.Size](Shop.Small, """["Small",{"box":{"width":1}}]""")
      travels[Shop.Size](Shop.Custom(2), """["Custom",{"width":2,"box":{"width":2}}]""")
    }

    "be a field, also in containers and with type arguments" in {
      travels(
        Order(Payment.Cash, Some(Payment.Invoice(1)), Map("a" -> Payment.Cash), Set(Payment.Cash)),
        """{"first":["Cash",{}],"second":["Invoice",{"days":1}],"byShop":{"a":["Cash",{}]},"all":[["Cash",{}]]}"""
      )
      travels(Search(Found(Shop.Box(1))), """{"result":["Found",{"value":{"width":1}}]}""")
      travels(Search(Missing), """{"result":["Missing",{}]}""")
    }

    "keep the form of a case that is declared as such, and of a type with annotations" in {
      travels(Payment.Card("4"), """{"number":"4"}""")
      travels[Annotated](Marked(1), """{"@type":"Marked","number":1}""")
      travels[Annotated](Blank, """{"@type":"Blank$"}""")
    }

    "keep the former name of a case" in {
      travels[Changed](Renamed(1), """["Former",{"number":1}]""")
    }

    "refuse a case that would not be found" in {
      the[UnsendableMessageException].thrownBy(codec[Clash].encode(Twin(1))).getMessage should include("one name")
      the[UnsendableMessageException].thrownBy(codec[Clash].encode(new Ordinary)).getMessage should
        include("must be a case class or an object")
    }

    "refuse a case with an actor reference, which is a trait too" in {
      val system = ActorSystem(Behaviors.empty[String], "references")
      try {
        val refusal = the[UnsendableMessageException].thrownBy(codec[Shop.Till.State].encode(Shop.Ask(system)))
        refusal.getMessage should include("meaningless on another node")
      } finally system.terminate()
    }

    "read nothing but its cases" in {
      val names = List("Stranger", "Order", "Deferred", "Cash$", "Payment$Cash", "", "java.io.File", "../a", "a" * 999)
      val payments = codec[Payment]
      for (text <- names.map(name => s"""["$name",{}]""") ++ List("""["Cash",5]""", """["Cash",[]]""", "5", "{}")) {
        val payload = 1.toByte +: cbor.writeValueAsBytes(json.readTree(text))
        // On another thread, so that a reader which never ends fails the test.
        val read = Future(payments.decode(payload))(ExecutionContext.global)
        withClue(text)(an[UnreadableMessageException] should be thrownBy Await.result(read, 1.minute))
      }
      SealedTypesSpec.isStrangerInitialised.get shouldBe false
    }
  }

  private def codec[T: ClassTag]: SerializedPayloads[T] =
    PlainPayloads
      .codecOf(PayloadType.of(classTag[T].runtimeClass.asInstanceOf[Class[T]]))
      .asInstanceOf[SerializedPayloads[T]]

  private def travels[T: ClassTag](value: T, expected: String): Unit = {
    val payloads = codec[T]
    for (payload <- List(payloads.encode(value), payloads.encodeKey(value))) {
      cbor.readTree(payload.tail).toString shouldBe expected
      payloads.decode(payload) shouldBe value
    }
  }
}
