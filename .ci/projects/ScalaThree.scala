/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
import com.fasterxml.jackson.databind.ObjectMapper
import com.fasterxml.jackson.dataformat.cbor.CBORFactory
import io.totemic.UnreadableMessageException
import io.totemic.embedded.EmbeddedNode
import scala.util.{Try, Using}

enum Colour:
  case Red, Green

enum Planet(val moons: Int):
  case Earth extends Planet(1)
  case Mars extends Planet(2)

enum Level extends Enum[Level]:
  case Low, High

object Drawing:
  enum Shape:
    case Dot
    case Circle(radius: Int, colour: Colour)
    case Blank()
    case Line(length: Int = 1)
    case Both(first: Shape, second: Option[Shape])

  sealed trait Command
  final case class Draw(shapes: List[Shape], counts: Map[Colour, String]) extends Command
  case object Clear extends Command

sealed abstract class Tool(val width: Int)
case object Pen extends Tool(1)

/** The types of Scala 3 on a node. The expected texts are the CBOR as JSON, and must never change. */
@main def ScalaThree(): Unit = Using.resource(EmbeddedNode.startAlone()): node =>
  import Drawing.*, Shape.*
  val cbor = ObjectMapper(CBORFactory())
  val totemic = node.totemic

  def travels[T](declared: Class[T], value: T, expected: String): Unit =
    val codec = totemic.codecOf(declared)
    val payload = codec.encode(value)
    val written = cbor.readTree(payload.tail).toString
    assert(written == expected, s"$value is written as $written")
    assert(codec.decode(payload) == value, s"$value comes back changed")

  travels(classOf[Colour], Colour.Green, "\"Green\"")
  travels(classOf[Level], Level.High, "\"High\"")
  travels(classOf[Planet], Planet.Mars, "\"Mars\"")
  travels(classOf[Shape], Dot, "\"Dot\"")
  travels(classOf[Shape], Circle(2, Colour.Red), """["Circle",{"radius":2,"colour":"Red"}]""")
  travels(classOf[Shape], Both(Dot, Some(Dot)), """["Both",{"first":"Dot","second":"Dot"}]""")
  travels(classOf[Shape], Blank(), """["Blank",{}]""")
  travels(classOf[Shape], Line(), """["Line",{"length":1}]""")
  travels(classOf[Circle], new Circle(2, Colour.Red), """{"radius":2,"colour":"Red"}""")
  travels(classOf[Command], Clear, """["Clear",{}]""")
  travels(
    classOf[Command],
    Draw(List(Dot, Both(Dot, None)), Map(Colour.Red -> "a")),
    """["Draw",{"shapes":["Dot",["Both",{"first":"Dot","second":null}]],"counts":{"Red":"a"}}]"""
  )
  travels(classOf[Tool], Pen, """["Pen",{"width":1}]""")

  val shapes = totemic.codecOf(classOf[Shape])
  for text <- List("\"Circle\"", "\"Red\"", """["Dot",{}]""", """["$anon$1",{}]""", """["Circle",5]""", "5", "{}") do
    val read = Try(shapes.decode(1.toByte +: cbor.writeValueAsBytes(ObjectMapper().readTree(text))))
    assert(read.failed.toOption.exists(_.isInstanceOf[UnreadableMessageException]), s"$text is read as $read")

  val map = node.map("drawings", classOf[Shape], classOf[Command]).asMap
  map.put(Dot, Clear)
  map.put(Circle(2, Colour.Red), Draw(List(Dot), Map.empty))
  println(s"stored ${map.get(Dot)} and ${map.get(Circle(2, Colour.Red))}")
