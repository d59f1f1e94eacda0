package com.acme.wire

import java.nio.ByteBuffer

/** One value of a sensor. */
data class Reading(val sensor: Int, val value: Double)

fun decode(wire: ByteBuffer): Reading {
    val sensor = wire.getInt(0)
    return Reading(sensor, wire.getDouble(4))
}
