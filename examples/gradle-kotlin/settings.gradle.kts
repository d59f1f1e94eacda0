pluginManagement {
    repositories {
        mavenLocal { content { includeGroup("dev.postage") } }
        mavenCentral()
    }
}

dependencyResolutionManagement {
    repositories {
        mavenLocal { content { includeGroup("dev.postage") } }
        mavenCentral()
    }
}

rootProject.name = "acme"
include("wire", "importer")
