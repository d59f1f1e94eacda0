plugins {
    kotlin("jvm")
    id("dev.postage")
}

dependencies {
    implementation(project(":wire"))
}
