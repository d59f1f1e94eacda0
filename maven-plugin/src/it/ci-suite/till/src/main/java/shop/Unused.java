package shop;

/** No test loads it, so only the build knows of it. */
final class Unused {}
