package com.acme.wire

import java.nio.ByteBuffer

/** One value of a sensor. */
data class Reading(val sensor: Int, val value: Double) {
    companion object {
        internal fun at(wire: ByteBuffer, offset: Int): Reading {
            val sensor = wire.getInt(offset)
            return Reading(sensor, wire.getDouble(offset + 4))
        }
    }
}

fun decode(wire: ByteBuffer): Reading = Reading.at(wire, 0)
