name: Postage
description: Measures what one message costs a JVM program, in instructions, objects and bytes, and fails when it costs more, with an annotation on the line that caused it.
inputs:
  run:
    description: The arguments to pass to "postage", one per line. Use "compare" to check a pull request without any setup. The action adds the options that write its result files.
    default: bench-code
  in-place:
    description: With "compare", whether to run your own build in the working tree and count its tests, so that this step replaces your build step. Give its goals and options in "run", after "--".
    default: "false"
  shard:
    description: With "compare", the share of the tests that this job takes, as in 2/8. A later job with "run" set to "merge", and the same name, collects the shards and comments.
    default: ""
  require-shards:
    description: With "merge", whether it is an error if no shard's result has arrived, even if "run" names other files.
    default: "false"
  working-directory:
    description: The directory to run Postage in.
    default: .
  name:
    description: A name that distinguishes this measurement from others in the same workflow. With the default name, each job of a matrix gets its own comment.
    default: postage
  comment:
    description: Whether to post the result as a comment on the pull request. The job needs write permission for "pull-requests".
    default: "true"
  cache:
    description: Whether to keep Postage's own jars and its cache between jobs. The cache holds instrumented classes and the counts of base commits. If you set POSTAGE_CACHE, the action leaves the cache to you.
    default: "true"
outputs:
  exit-code:
    description: 0 if all limits are met, 3 if one is exceeded. See "postage check --help" for the other codes.
    value: ${{ steps.measure.outputs.exit-code }}
  results:
    description: The folder with result.json, report.html, comment.md, tests.xml and exit-code.
    value: ${{ steps.measure.outputs.results }}
runs:
  using: composite
  # Only building, measuring and the verdict can fail the action.
  steps:
    - name: Name the job
      id: job
      continue-on-error: true
      shell: bash
      env:
        JOB: ${{ github.job }}
        MATRIX: ${{ toJSON(matrix) }}
        SHARD: ${{ inputs.shard }}
      run: |
        values=$(tr -d '\r\n{}"`' <<<"${MATRIX#null}" | tr -s ' ')
        sum=$(cksum <<<"$values")
        # the label starts after the indentation, and has to fit into the comment
        printf 'id=%s\nmatrix=%s\n' "$JOB${values:+-${sum%% *}}" "${values:1:80}" >>"$GITHUB_OUTPUT"
        [ -n "${SHARD:-}" ] || exit 0
        echo "artifact-suffix=-shard-${SHARD/\//-of-}-$JOB${values:+-${sum%% *}}" >>"$GITHUB_OUTPUT"
        echo "This attempt has no result." >"$RUNNER_TEMP/postage-unfinished.txt"
    # a shard that fails or is killed may upload nothing, and its earlier result would then be merged
    - name: Withdraw an earlier result
      continue-on-error: true
      if: inputs.shard != '' && github.run_attempt != '1'
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}${{ steps.job.outputs.artifact-suffix }}
        path: ${{ runner.temp }}/postage-unfinished.txt
        overwrite: true
    # The job's JAVA_HOME, PATH, Maven settings and toolchains stay as they are. If this fails, the job's JDK may still do.
    - name: Get Postage's JDK
      id: jdk
      continue-on-error: true
      if: env.POSTAGE_JAVA_HOME == ''
      uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
        set-default: false
        settings-path: ${{ runner.temp }}/postage-jdk-settings
    - name: Name Postage's jars
      id: jars
      continue-on-error: true
      if: inputs.cache == 'true'
      shell: bash
      env:
        CHECKOUT: ${{ github.action_path }}
        JDK: ${{ steps.jdk.outputs.path }}
      run: |
        # the action's ref can be a tag that moves, or empty
        sources=$(cd "$CHECKOUT" && find pom.xml .mvn ./*/pom.xml ./*/src -type f -exec cksum {} + | LC_ALL=C sort)
        sum=$({ echo "$sources"; cat "${POSTAGE_JAVA_HOME:-${JDK:-${JAVA_HOME:-}}}/release" 2>/dev/null || true; } | cksum)
        printf 'archive=%s\nkey=%s\n' "$RUNNER_TEMP/postage-jars-${sum%% *}.tar" "postage-jars-$RUNNER_OS-${sum%% *}" >>"$GITHUB_OUTPUT"
    - name: Restore Postage's jars
      continue-on-error: true
      if: steps.jars.outputs.key != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.jars.outputs.archive }}
        key: ${{ steps.jars.outputs.key }}
    - name: Build Postage
      id: build
      shell: bash
      env:
        CHECKOUT: ${{ github.action_path }}
        JDK: ${{ steps.jdk.outputs.path }}
        ARCHIVE: ${{ steps.jars.outputs.archive }}
        IN_PLACE: ${{ inputs.in-place }}
      run: |
        export POSTAGE_JAVA_HOME=${POSTAGE_JAVA_HOME:-${JDK:-}}
        # -m makes the jars newer than the sources, or the script would build them again
        [ ! -f "${ARCHIVE:-}" ] || (cd "$CHECKOUT" && tar -xmf -) <"$ARCHIVE" || rm -f "$CHECKOUT/distribution/target/postage.jar"
        if ! "$CHECKOUT/postage" --version; then
          [ "${IN_PLACE:-false}" != false ] || exit 1
          echo broken=true >>"$GITHUB_OUTPUT"
        elif [ -n "${ARCHIVE:-}" ] && [ ! -f "$ARCHIVE" ]; then
          (cd "$CHECKOUT" && tar -cf - distribution/target/postage{,.jar} fixtures/target/{*.jar,*lib*}) >"$ARCHIVE" || exit 0
          echo packed=true >>"$GITHUB_OUTPUT"
        fi
    - name: Save Postage's jars
      continue-on-error: true
      if: steps.build.outputs.packed == 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.jars.outputs.archive }}
        key: ${{ steps.jars.outputs.key }}
    - name: Name the cache
      id: cache
      continue-on-error: true
      if: inputs.cache == 'true' && !startsWith(inputs.run, 'merge') && steps.build.outputs.broken == ''
      shell: bash
      env:
        CHECKOUT: ${{ github.action_path }}
        NAME: ${{ inputs.name }}${{ inputs.shard }}
        DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}
      run: |
        [ -z "${POSTAGE_CACHE:-}" ] || exit 0
        # another Postage or JDK could use none of the files, so it starts with an empty cache
        sum=$({ echo "$NAME"; cat "$CHECKOUT/distribution/target/postage.jar" "${JAVA_HOME:-}/release" 2>/dev/null || true; } | cksum)
        # GitHub prefers any match in the job's own branch, however old, so each branch has its own keys
        prefix() { echo "postage-$RUNNER_OS-${sum%% *}-$(cksum <<<"$1" | cut -d ' ' -f 1)-"; }
        printf 'folder=%s\nprefix=%s\n' "$RUNNER_TEMP/postage-cache-${sum%% *}" "$(prefix "$GITHUB_REF")" >>"$GITHUB_OUTPUT"
        target=refs/heads/${GITHUB_BASE_REF:-$DEFAULT_BRANCH}
        [ "$target" != "$GITHUB_REF" ] || exit 0
        printf 'target-prefix=%s\ndefault-prefix=%s\n' "$(prefix "$target")" "$(prefix "refs/heads/$DEFAULT_BRANCH")" >>"$GITHUB_OUTPUT"
    - name: Restore the target branch's cache
      id: restore-target
      continue-on-error: true
      if: steps.cache.outputs.target-prefix != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.cache.outputs.folder }}
        key: ${{ steps.cache.outputs.target-prefix }}
        restore-keys: |
          ${{ steps.cache.outputs.target-prefix }}
          ${{ steps.cache.outputs.default-prefix }}
    - name: Add this branch's cache
      id: restore
      continue-on-error: true
      if: steps.cache.outputs.folder != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.cache.outputs.folder }}
        key: ${{ steps.cache.outputs.prefix }}
        restore-keys: ${{ steps.cache.outputs.prefix }}
    - name: Fetch the history
      continue-on-error: true
      if: startsWith(inputs.run, 'compare')
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      run: |
        # the merge base and the commit messages are missing from a checkout of the default depth
        [ "$(git rev-parse --is-shallow-repository)" = true ] || exit 0
        git fetch --quiet --unshallow --no-recurse-submodules origin '+refs/heads/*:refs/remotes/origin/*' "$(git rev-parse HEAD)" ||
          echo "::warning::Could not fetch the history. Set fetch-depth: 0 in actions/checkout."
    - name: Collect the shards
      continue-on-error: true
      if: startsWith(inputs.run, 'merge')
      uses: actions/download-artifact@v8
      with:
        pattern: ${{ inputs.name }}-shard-*-of-*
        path: ${{ runner.temp }}/${{ inputs.name }}-shards
    - name: Measure
      id: measure
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # Every variable here and in the script is local or has Postage's prefix, or it would replace one of the user's in the build.
      env:
        POSTAGE_ACTION_JDK: ${{ steps.jdk.outputs.path }}
        POSTAGE_ACTION_CHECKOUT: ${{ github.action_path }}
        POSTAGE_ACTION_RUN: ${{ inputs.run }}
        POSTAGE_ACTION_IN_PLACE: ${{ inputs.in-place }}
        POSTAGE_ACTION_BROKEN: ${{ steps.build.outputs.broken }}
        POSTAGE_ACTION_SHARD: ${{ inputs.shard }}
        POSTAGE_ACTION_REQUIRE_SHARDS: ${{ inputs.require-shards }}
        POSTAGE_ACTION_CACHE: ${{ steps.cache.outputs.folder }}
        POSTAGE_ACTION_NAME: ${{ inputs.name }}
      run: |
        [ -z "${POSTAGE_ACTION_CACHE:-}" ] || export POSTAGE_CACHE=$POSTAGE_ACTION_CACHE
        # the build's own cost tests and plugins need it too
        [ -z "${POSTAGE_ACTION_JDK:-}" ] || export POSTAGE_JAVA_HOME=${POSTAGE_JAVA_HOME:-$POSTAGE_ACTION_JDK}
        # the project's build must not see these, or they could become part of a cache key
        export -n "${!POSTAGE_ACTION_@}"
        postage_results=$RUNNER_TEMP/$POSTAGE_ACTION_NAME
        postage_page=(-o "$postage_results/report.html" --junit-xml "$postage_results/tests.xml")
        mkdir -p "$postage_results"
        # an earlier step with this name may have passed
        rm -f "$postage_results"/{result.json,report.html,comment.md,body.md,tests.xml}
        postage_choose_command() {
          local words=() word given file files end command
          while IFS= read -r word; do [ -z "${word// /}" ] || words+=("$word"); done <<<"$POSTAGE_ACTION_RUN"
          [ "${POSTAGE_ACTION_IN_PLACE:-false}" = false ] || words=("${words[0]}" --in-place "${words[@]:1}")
          if [ -n "${POSTAGE_ACTION_SHARD:-}" ]; then
            words=("${words[0]}" --shard "$POSTAGE_ACTION_SHARD" "${words[@]:1}")
          elif [ "${words[0]}" = merge ]; then
            given=${#words[@]}
            # a single artifact gets no folder of its own
            for file in "$postage_results-shards"/{,*/}result.json; do [ ! -f "$file" ] || words+=("$file"); done
            if [ "${POSTAGE_ACTION_REQUIRE_SHARDS:-false}" != false ] && [ "${#words[@]}" -eq "$given" ]; then
              echo "::error::No shard's result has arrived. Look for a failed build in the shards' logs, and check that their 'name' is the same as this job's."
              echo exit-code=2 >>"$GITHUB_OUTPUT"
              exit 0
            fi
          fi
          files=(--json "$postage_results/result.json" --markdown "$postage_results/comment.md")
          # reading a large result again takes seconds, but a command can write only one page
          for ((end = 1; end < ${#words[@]}; end++)); do [ "${words[end]}" != -- ] || break; done
          [[ ! ${words[0]} =~ ^(compare|merge)$ || -n ${POSTAGE_ACTION_SHARD:-} || ${words[*]:0:end} =~ \ (-o|--output|--junit-xml) ]] ||
            files+=("${postage_page[@]}")
          command=("$POSTAGE_ACTION_CHECKOUT/postage" "${words[0]}" "${files[@]}" "${words[@]:1}")
          if [ -n "${POSTAGE_ACTION_BROKEN:-}" ]; then
            echo "::error::Postage could not be built or started, so your build runs without it. The reason is earlier in this log."
            if [ -f pom.xml ]; then command=(./mvnw mvn); else command=(./gradlew gradle); fi
            if [ -f "${command[0]}" ]; then command=(bash "${command[0]}"); else command=("${command[1]}"); fi
            if ((end + 1 < ${#words[@]})); then command+=("${words[@]:end+1}"); else command+=(test); fi
          fi
          postage_command=("${command[@]}")
        }
        postage_choose_command
        # without job control, the project's tests would inherit an ignored SIGINT
        set -m
        "${postage_command[@]}" </dev/null &
        set +m
        postage_process=$!
        postage_code=0
        # a job that is cancelled or times out signals only this shell, and Postage should report what it has
        trap 'kill "$postage_process" 2>/dev/null && wait "$postage_process" || true' INT TERM
        wait "$postage_process" || postage_code=$?
        trap - INT TERM
        [ -z "${POSTAGE_ACTION_BROKEN:-}" ] || postage_code=$((postage_code == 0 ? 4 : 1))
        # an upload without files would leave the artifact of an earlier attempt in place
        echo "$postage_code" >"$postage_results/exit-code"
        if [ -f "$postage_results/result.json" ] && [ ! -f "$postage_results/tests.xml" ] && [ -z "${POSTAGE_ACTION_SHARD:-}" ]; then
          [[ $POSTAGE_ACTION_RUN != *--no-source* ]] || postage_page+=(--no-source)
          # the command above has already written the job summary and the annotations
          GITHUB_STEP_SUMMARY='' "$POSTAGE_ACTION_CHECKOUT/postage" merge "$postage_results/result.json" --quiet "${postage_page[@]}" || true
        fi
        printf 'exit-code=%s\nresults=%s\n' "$postage_code" "$postage_results" >>"$GITHUB_OUTPUT"
        if [ -d "${POSTAGE_ACTION_CACHE:-}" ]; then
          # no later job can use the kept reports, which would make every job save the cache again
          rm -rf "$POSTAGE_ACTION_CACHE/reports"
          # a saved cache cannot be replaced, so its key names its content
          postage_sum=$(cd "$POSTAGE_ACTION_CACHE" && find . -type f -exec cksum {} + | sort | cksum) || exit 0
          echo "cache-content=${postage_sum%% *}" >>"$GITHUB_OUTPUT"
        fi
    - name: Save the cache
      continue-on-error: true
      if: >-
        steps.measure.outputs.cache-content != ''
        && !endsWith(steps.restore.outputs.cache-matched-key, format('-{0}', steps.measure.outputs.cache-content))
        && !endsWith(steps.restore-target.outputs.cache-matched-key, format('-{0}', steps.measure.outputs.cache-content))
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.cache.outputs.folder }}
        key: ${{ steps.cache.outputs.prefix }}${{ steps.measure.outputs.cache-content }}
    - name: Keep the report
      id: upload
      continue-on-error: true
      if: always() && steps.measure.outputs.results != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}${{ steps.job.outputs.artifact-suffix }}
        path: ${{ steps.measure.outputs.results }}
        # a shard that runs again replaces its own result, but never that of another job
        overwrite: ${{ inputs.shard != '' }}
    # only one job of a workflow run can upload an artifact with a given name
    - name: Keep the report under the job's name
      continue-on-error: true
      if: steps.upload.outcome == 'failure'
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}-${{ steps.job.outputs.id }}
        path: ${{ steps.measure.outputs.results }}
    - name: Comment
      continue-on-error: true
      # also after a failed build or a timeout, or the comment of an earlier commit would stay
      if: always() && inputs.comment == 'true' && inputs.shard == '' && github.event_name == 'pull_request'
      shell: bash
      env:
        # gh reads the first for github.com and ghe.com, and the second for GitHub Enterprise Server
        GH_TOKEN: ${{ github.token }}
        GH_ENTERPRISE_TOKEN: ${{ github.token }}
        REPOSITORY: ${{ github.repository }}
        PULL_REQUEST: ${{ github.event.pull_request.number }}
        RESULTS: ${{ steps.measure.outputs.results }}
        CODE: ${{ steps.measure.outputs.exit-code }}
        IN_PLACE: ${{ inputs.in-place }}
        LOG: ${{ github.server_url }}/${{ github.repository }}/actions/runs/${{ github.run_id }}
        NAME: ${{ inputs.name }}
        JOB: ${{ steps.job.outputs.id }}
        MATRIX: ${{ steps.job.outputs.matrix }}
      run: |
        report=${RESULTS:+$RESULTS/comment.md}
        body=${RESULTS:-$RUNNER_TEMP}/body.md
        [ -f "$report" ] || [ "${CODE:-}" != 0 ] || exit 0
        export MARKER="<!-- $NAME -->"
        header=("$MARKER")
        # in a shared comment, a job that passes would overwrite one that failed
        if [ "$NAME" = postage ] && [ -n "${MATRIX:-}" ]; then
          MARKER="<!-- $NAME-$JOB -->"
          header=("$MARKER" "Measured with \`$MATRIX\`" "")
        fi
        # the error itself stays in the log, where GitHub masks secrets
        if [ ! -f "$report" ] || [[ ${CODE:-0} != [0345] ]]; then
          problem="Postage could not finish checking this commit"
          [[ ${IN_PLACE:-false} = false || -f $report || ${CODE:-} != 1 ]] || problem="The build failed"
          [[ ${IN_PLACE:-false} = false || ${CODE:-} != 4 ]] || problem="The build passed, but $problem"
          header+=("**$problem${CODE:+ (exit code $CODE)}.**" "See [the job's log](${LOG:-}) for the error." "")
        fi
        { printf '%s\n' "${header[@]}"; [ ! -f "$report" ] || cat "$report"; } >"$body"
        export GH_HOST=${GITHUB_SERVER_URL#*://}
        comments=repos/$REPOSITORY/issues/$PULL_REQUEST/comments
        # anyone can write the marker, so the author has to be the account of the job's token
        own='.[] | select(.user.login == "github-actions[bot]" and (.body // "" | startswith(env.MARKER))) | .id'
        earlier=$(gh api --paginate "$comments" --jq "$own" | head -n 1) || true
        target=${earlier:+repos/$REPOSITORY/issues/comments/$earlier}
        # the token of a pull request from a fork may only read
        gh api --method "$([ -n "$earlier" ] && echo PATCH || echo POST)" "${target:-$comments}" -F "body=@$body" --silent ||
          echo "::warning::Could not comment on the pull request. The result is in the job summary."
    - name: Verdict
      shell: bash
      env:
        CODE: ${{ steps.measure.outputs.exit-code }}
      run: exit "$CODE"
