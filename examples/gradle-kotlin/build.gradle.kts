plugins {
    kotlin("jvm") version "2.2.21" apply false
    id("dev.postage") version "0.1.0-SNAPSHOT"
}
