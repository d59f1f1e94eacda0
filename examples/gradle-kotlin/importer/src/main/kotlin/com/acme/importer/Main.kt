package com.acme.importer

import com.acme.wire.decode
import java.nio.ByteBuffer

private val wire = ByteBuffer.allocate(12).putInt(7).putDouble(21.5)

fun row(): Double = decode(wire).value

fun main(args: Array<String>) {
    var sum = 0.0
    repeat(args[0].toInt()) { sum += row() }
    println(sum)
}
