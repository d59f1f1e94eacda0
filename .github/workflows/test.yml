# Runs every lane of .ci/run --all, or of the sets that the caller names, and tries Postage on Windows and macOS.
name: test
on:
  push:
    # the release workflow calls this one for tags
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      sets:
        description: The options of .ci/run that choose the lanes.
        type: string
        required: true
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      lanes: ${{ steps.list.outputs.lanes }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        shell: bash
        env:
          SETS: ${{ inputs.sets || '--all' }}
        run: |
          read -ra sets <<<"$SETS"
          lanes=$(.ci/run --list "${sets[@]}" | jq -Rnc '[inputs]')
          echo "lanes=$lanes" >>"$GITHUB_OUTPUT"
  lane:
    name: ${{ matrix.lane }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        lane: ${{ fromJSON(needs.list.outputs.lanes) }}
    container:
      # The tests use Debian's packages. They also mount folders for RabbitMQ 4, and expect orphaned processes to be reaped.
      image: debian:12
      options: --init --privileged
    env:
      LANG: C.UTF-8
    steps:
      - name: Install JDK 17 and other tools
        run: |
          apt-get update -qq
          DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
            bzip2 ca-certificates curl fonts-dejavu-core git maven openjdk-17-jdk procps python3 unzip xz-utils zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
      - uses: ./.github/actions/maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v6
        with:
          path: /root/.m2/repository
          key: maven-${{ matrix.lane }}-${{ hashFiles('**/pom.xml') }}
      # .ci/run unpacks JDK 21 from Debian, and also JDK 27 for the lanes that need it.
      - name: Run the lane
        env:
          LANE: ${{ matrix.lane }}
        # GitHub moves HOME in a container, but Java and Maven keep using the account's home folder
        run: HOME=/root JAVA25_HOME="$JAVA_HOME" .ci/run "$LANE"
      - name: Keep the log and the times
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lane-${{ matrix.lane }}
          path: target/ci
  platform:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: ./.github/actions/maven
      - run: mvn -B -ntp -DskipTests -Dmaven.test.skip=true -pl distribution -am package
      # The Postage under test must not annotate the job that tests it.
      - run: env -u GITHUB_ACTIONS -u GITHUB_STEP_SUMMARY .ci/platform-check
