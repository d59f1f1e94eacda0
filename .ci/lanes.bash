# The lanes of .ci/run: the sets that they belong to, and what each one runs. Commands run in the repository's root folder.
# shellcheck shell=bash disable=SC2034,SC2154,SC2317 # .ci/run shares its variables with this file

# Lanes start in this order. Short ones come last, where they fill the gaps. NAME-sample runs a part of the lane NAME.
standard_set=(verify compare-sample cost-report-sample manual-sample frameworks-sample gradle-plugin-sample maven-plugin-sample
  junit-sample agent-21 agent-17-sample cost-report-17-sample agent-sample upgrades-sample calibration main-job proof alone-sample)
full_set=(verify agent compare cost-report services manual junit upgrades gradle-plugin maven-plugin maven-4
  cost-report-17-sample frameworks-sample unit distribution agent-21 agent-17-sample cost-report-21 jdk-17 calibration main-job proof alone)
release_set=(arm examples frameworks frameworks-versions fixtures compare-versions agent-17 cost-report-17 wine jdk-27 release
  other-jdk main-job-17 main-job-27)

# These depend on the clock, or must be exact at the first attempt, so each has the machine to itself.
exclusive=(main-job proof main-job-17 main-job-27 alone alone-sample)

# These mostly wait for a service to come to rest, so the other tests of cost-report should not wait for them.
service_tests=ServiceIT,DeployedServiceIT,UnknownConsumerIT,UnknownRouterIT,AwaitedAnswersIT,StartScriptIT

# modules_with TAG FILE_PATTERN: the folders of the modules in which such a test file has this tag.
modules_with() {
  grep -rlF --include="$2" "@Tag(\"$1\")" ./*/src/test ./frameworks/*/src/test | sed -E 's|^\./||; s|/src/test/.*||' | sort -u
}

# Every module with slow process tests gets a lane, so that none is forgotten.
for module in $(modules_with ci '*IT.java'); do
  contains "${module%%/*}" "${full_set[@]}" "${release_set[@]}" || full_set+=("$module")
done

# lane NAME: runs its command. A module's name stands for the process tests that mvn verify leaves out.
lane() {
  local current=$1 excluded=by-hand,alone
  case $1 in
    # mvn install is the README's mvn verify, with the same lint and tests, followed by copying the jars
    verify) require_tests install_jars --fail-at-end ;;
    build) install_jars -DskipITs -Dskip.unit.tests -P '!lint' ;;
    unit) surefire "$(modules_with ci '*Test.java' | paste -sd ,)" -T 1 --fail-at-end -Dgroups=ci ;;
    alone) excluded=by-hand && tests_tagged_alone ;;
    alone-sample)
      excluded=by-hand
      failsafe cost-report 25 alone 'SecondOpinionIT,ProfileIT#findsWhereAProgramSpendsItsTime'
      failsafe fixtures 25 alone BottleneckIT
      ;;
    agent-sample)
      sample agent ConstructCostsIT FastPathIT 'EqualsOracleIT#*WhenCompiled' AgentJarIT CallsIT 'HandlersIT#givesARow*' \
        'RequestsIT#keepsConcurrent*' 'ThreadedTestsIT#chargesEach*' 'ClassCacheIT#aDamagedCache*'
      ;;
    agent-21) failsafe agent 21 each-jdk 'ConstructCostsIT#equalsTheIndependentCountWhenCompiled,EqualsOracleIT#*WhenCompiled,IoIT,ThreadMetricsIT,NativeWorkIT' ;;
    # The agent is compiled against the classes of a newer JDK, so its unit tests run on 17 too.
    agent-17)
      surefire agent -Djdk=17 "$(test_jvm 17)" -Dexcluded.tags=ci,by-hand,alone
      failsafe agent 17 each-jdk '' "$(test_jvm 17)"
      ;;
    agent-17-sample)
      surefire agent -Djdk=17 "$(test_jvm 17)" -Dtest=JdkLinkageTest
      failsafe agent 17 each-jdk 'ConstructCostsIT#equalsTheIndependentCountWhenCompiled,EqualsOracleIT#*WhenCompiled'
      ;;
    cost-report) failsafe cost-report 25 ci "*IT,!*Upgrade*IT,!PeersIT,!Compare*IT,!${service_tests//,/,!}" ;;
    services) failsafe cost-report 25 ci "$service_tests" ;;
    compare) failsafe cost-report 25 ci 'Compare*IT,!CompareOldestGradleIT,!CompareKotlinIT,!CompareMaven4IT' ;;
    compare-versions) failsafe cost-report 25 ci CompareOldestGradleIT,CompareKotlinIT ;;
    compare-sample)
      sample cost-report CompareRulesIT CompareLambdasIT CompareGeneratedIT CompareCausesIT CompareAcceptedIT \
        'CompareRecountIT#aDeletedTest*' 'CompareHotIT#failsOneMore*' 'CompareHotIT#namesTheNewCall*' CompareStrictIT CompareEditedIT \
        'CompareShardsIT#maven*' 'CompareQueriesIT#failsANewLoop*' 'CompareFirstLookIT#leadsFromTheFirstList*'
      ;;
    cost-report-sample)
      sample cost-report 'GateIT#halfAPerCent*' SuiteGateIT 'ServiceIT#namesTheLineOfALeak*' WasteIT ScaffoldingIT LogLinesIT \
        SecretsIT 'BenchmarksIT#checksABaselineInOneJvm*' 'ServiceIT#chargesEach*' 'RepeatedWorkIT#count*' BaselineRulesIT \
        'CountIT#countsAnObject*' 'CountIT#findsOneMore*' 'CountIT#reportsAProgram*' 'FlameIT#*OnJava25' 'BenchCodeIT#theTermination*' \
        ReplayIT 'CompiledCodeIT#waives*' UntouchedRepositoryIT SuiteCacheIT LiveServiceIT EngineExampleIT
      ;;
    cost-report-21) failsafe cost-report 21 each-jdk DefaultModeIT,RetainedMemoryIT ;;
    cost-report-17) failsafe cost-report 17 each-jdk ;;
    cost-report-17-sample) failsafe cost-report 17 each-jdk StoredBaselinesIT ;;
    upgrades) failsafe cost-report 25 ci '*Upgrade*IT,PeersIT' ;;
    upgrades-sample) sample cost-report 'UpgradeIT#reportsTheChangeInCost' ;;
    junit-sample) message_cost 25 ;;
    gradle-plugin-sample) sample gradle-plugin 'PostagePluginIT#checksScenariosAgainstTheirBaseline' ;;
    maven-plugin) require_tests maven -Pall-builds -pl maven-plugin invoker:run ;;
    maven-plugin-sample) require_tests maven -Pall-builds -pl maven-plugin invoker:run -Dinvoker.test=ci-suite ;;
    maven-4)
      failsafe cost-report 25 ci CompareMaven4IT
      require_tests maven -Pall-builds -pl maven-plugin invoker:run -Dinvoker.test=ci-suite,ci-modules \
        "-Dinvoker.mavenHome=$MAVEN4_HOME" -Dit.builds=it-maven-4
      ;;
    frameworks) frameworks "$(framework_modules | grep -vE 'oldest|latest' | paste -sd ,)" -Dlibrary.versions=USUAL ;;
    frameworks-versions) frameworks "$(framework_modules | grep -E 'oldest|latest|messaging' | paste -sd ,)" -Dlibrary.versions=OLDEST,LATEST ;;
    frameworks-sample) frameworks servlet -Dit.test=SpringMvcIT -Dfailsafe.failIfNoSpecifiedTests=false ;;
    calibration) calibration ;;
    examples) examples/check ;;
    manual) docs/check ;;
    manual-sample) docs/check README getting-started ;;
    arm | wine | other-jdk | release) ".ci/$1" ;;
    jdk-17) project_on_jdk 17 ;;
    jdk-27) agent_on_jdk 27 && project_on_jdk 27 ;;
    main-job) main_job ;;
    main-job-17 | main-job-27) main_job_on_jdk "${1##*-}" ;;
    proof) proven ;;
    *) failsafe "$1" 25 ci ;;
  esac
}

# Runs every module that has the tag, even if an earlier one has failed.
tests_tagged_alone() {
  local module status=0
  for module in $(modules_with alone '*Test.java'); do
    case $module in
      calibration) calibration -Dgroups=alone || status=1 ;;
      *) surefire "$module" -Dgroups=alone || status=1 ;;
    esac
  done
  for module in $(modules_with alone '*IT.*'); do
    case $module in
      frameworks/*) frameworks "${module#*/}" -Dgroups=alone || status=1 ;;
      *) failsafe "$module" 25 alone || status=1 ;;
    esac
  done
  # the agent's clock replaces the JDK's own ways to wait
  failsafe agent 17 'alone & each-jdk' || status=1
  return "$status"
}

agent_on_jdk() {
  surefire agent "-Djdk=$1" -Dtest=JdkMethodsTest,JdkNativesTest || return
  failsafe agent "$1" each-jdk 'ConstructCostsIT#equalsTheIndependentCount*,EqualsOracleIT,ProcessedBytesIT,IoIT,ThreadMetricsIT,NativeWorkIT,LiveMemoryIT'
}

# A user's tests and build run on that JDK, and Postage on its own.
project_on_jdk() {
  message_cost "$1"
  failsafe cost-report "$1" ci 'CompareMavenIT#failsALongerSearch*'
}

message_cost() { failsafe junit "$1" ci 'MessageCostIT#countsTheBody*,MessageCostIT#oneMoreArray*' "$(test_jvm "$1")"; }

main_job() {
  local json=$scratch/$current.json screen=$scratch/$current.txt exact
  ./postage check --json "$json" | tee "$screen"
  if [ "$(wc -l <"$screen")" -gt 35 ]; then
    say "the main job printed more than 35 lines, but must fit on one screen"
    exit 1
  fi
  exact=$(exact_scenarios "$json")
  if [ "$exact" -lt 18 ]; then
    say "only $exact scenarios of the main job are exact, but at least 18 must be"
    exit 1
  fi
}

main_job_on_jdk() {
  JAVA_HOME=$(jdk_home "$1") main_job
  if ! jq -e --arg release "$1" '.fingerprint | .unit == "instructions" and (."java.runtime.version" | startswith($release))' "$scratch/$current.json"; then
    say "the main job must count instructions on JDK $1, but used another unit or JDK"
    exit 1
  fi
}

# The numbers themselves, not only the first deliveries, are the same every time, and the third thousand costs what the second did.
proven() {
  local json=$scratch/$current.json
  ./postage check --scenario raw --prove --json "$json"
  if [ "$(exact_scenarios "$json")" -ne 1 ]; then
    say "raw is not proven exact"
    exit 1
  fi
}

# Counts the scenarios on which at least two fresh JVMs agreed. One that counted no instruction would be exact too, and is
# left out.
exact_scenarios() { jq '[.scenarios[] | select(.exact and .steady.instructions.difference > 0)] | length' "$1"; }

# frameworks MODULES [OPTION...]: builds and tests these modules of the folder frameworks, separated by commas.
# Two lanes would build the same modules, so they take turns.
frameworks() {
  flock 8
  require_tests maven -f frameworks/pom.xml -T 1 --fail-at-end -pl "$1" -am verify "${@:2}" 8>&-
} 8>"$scratch/frameworks"

framework_modules() { sed -nE 's|.*<module>(.+)</module>|\1|p' frameworks/pom.xml; }

calibration() { require_tests maven -Pcalibration -pl calibration verify "$@"; }

# sample MODULE TEST...: runs some of the module's slow process tests.
sample() { failsafe "$1" 25 ci "$(IFS=, && echo "${*:2}")"; }

# surefire MODULES OPTION...: runs unit tests.
surefire() { require_tests maven -pl "$1" surefire:test@default-test "${@:2}"; }

# failsafe MODULE JDK TAG [TESTS [OPTION...]]: runs the module's process tests that have this tag, or those of them in the list.
# They measure on that JDK.
failsafe() {
  local reports=$PWD/$1/target/failsafe-reports-$current
  rm -rf "$reports"
  require_tests maven -pl "$1" failsafe:integration-test failsafe:verify "-Djdk=$2" "-Dgroups=$3" \
    "-Dit.reports=$reports" "-Dit.temp=failsafe-$current" ${4:+"-Dit.test=$4"} "${@:5}" || return
  require_matches "$reports" "${4:-}"
}

# test_jvm RELEASE: the option that runs the tests themselves on that JDK. Maven stays on its own.
test_jvm() { echo "-Djvm=$(jdk_home "$1")/bin/java"; }

jdk_home() { printenv "JAVA$1_HOME"; }

# The other lanes take the jars from the local repository and build nothing. The calibration needs that of the fixtures too,
# which is otherwise never installed.
install_jars() { mvn -B -ntp install -Dmaven.install.skip=false "$@"; }

# The lanes keep the processors busy, so a second test JVM would only load and compile the same classes again.
maven() { mvn -B -ntp "-Dexcluded.tags=$excluded" -Dtest.forks=1 "$@"; }

# require_tests COMMAND...: fails if Maven succeeds without running a test.
require_tests() {
  local log=$scratch/$current.maven
  "$@" | tee "$log" || return
  grep -qE '(Tests run|Passed): [1-9]' "$log" && return
  say "lane $current ran no test. Correct its selection in .ci/lanes.bash."
  return 1
}

# require_matches REPORTS TESTS: each CLASS or CLASS#METHOD in the list must have run. Failsafe is content if any of them has.
require_matches() {
  local patterns pattern method
  IFS=, read -ra patterns <<<"$2"
  for pattern in "${patterns[@]}"; do
    [[ $pattern != '!'* ]] || continue
    method='*'
    [[ $pattern != *'#'* ]] || method=${pattern#*#}
    grep -rqE --include="TEST-*.${pattern%#*}.xml" "<testcase name=\"${method//\*/.*}[\"({[]" "$1" && continue
    say "$pattern matches no test. Correct the lane $current in .ci/lanes.bash."
    return 1
  done
}
