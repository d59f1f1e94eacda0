# Makes a release of a tag such as v1.2.3: archives for people, and the checked bundle for Maven Central, which a person sends.
name: release
on:
  push:
    # not v1 or v1.2, which users of the action follow and which move with each release
    tags: ["v[0-9]+.[0-9]+.[0-9]+", "v[0-9]+.[0-9]+.[0-9]+-*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      sets: --all --release
  release:
    needs: test
    permissions:
      contents: write
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
          gpg-private-key: ${{ secrets.GPG_PRIVATE_KEY }}
          gpg-passphrase-env-var: MAVEN_GPG_PASSPHRASE
      - uses: ./.github/actions/maven
      - name: Archives and bundle
        env:
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: distribution/release "${GITHUB_REF_NAME#v}" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - name: The archive measures its own scenario
        run: |
          tar -xzf distribution/target/postage-*.tar.gz -C "$RUNNER_TEMP"
          cd "$RUNNER_TEMP"/postage-*/ && ./postage check 100 --scenario gmq-encode
      - name: Release with its files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          options=(--verify-tag --generate-notes)
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" \
            distribution/target/postage-*.tar.gz distribution/target/postage-*.zip distribution/target/postage.jar \
            target/postage-*-maven-central.zip
