package com.acme.wire

import dev.postage.junit.MessageCost
import java.nio.ByteBuffer
import org.junit.jupiter.api.Assertions.assertEquals

class ReadingTest {
    private val wire = ByteBuffer.allocate(12).putInt(7).putDouble(21.5)

    @MessageCost(objects = "1", inside = ["com.acme.wire.Reading#at"])
    internal fun `decodes a reading`() {
        assertEquals(Reading(7, 21.5), decode(wire))
    }
}
