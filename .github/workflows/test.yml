# Runs the tests and linters on each push, and checks that users can build Postage with the newest JDK.
name: test
on: [push, pull_request]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "17"
          cache: maven
      # With CI set, tests that need Debian's packages would fail instead of being skipped; .ci/run covers those.
      # The other two would change what the Postage under test does.
      - run: env -u CI -u GITHUB_ACTIONS -u GITHUB_STEP_SUMMARY mvn -B -ntp verify
  build-for-use:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./postage bench-code 100 --scenario gmq-encode
