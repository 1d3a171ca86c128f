# What a developer runs. `make help` lists it.
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help

# Looked up for each command: the one before may have installed it.
export JAVA_HOME = $(shell dev/jdk)
# Maven 3 itself still calls what newer JDKs warn of.
export MAVEN_OPTS ?= -Dsun.misc.unsafe.memory.access=allow -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
MVN := dev/maven -q
COMMA := ,

VERSION := $(shell sed -n 's:.*<version>\(.*\)</version>.*:\1:p' pom.xml | head -1)
IMAGE ?= ghcr.io/shardwright/shardwright:dev
JAR := target/shardwright-$(VERSION)-runner.jar

.PHONY: help
help: ## Shows this list
	@grep -hE '^[a-z0-9-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/^([a-z0-9-]+):.*## /  make \1\t/' | expand -t 22

.PHONY: demo
demo: ## Starts Kubernetes, the operator and a five-node Elasticsearch, and takes a backup
	@IMAGE=$(IMAGE) JAR=$(JAR) dev/demo

.PHONY: test
test: ## Runs the tests that need no pods: unit tests, a share of the simulations, and tests on real servers
	@dev/with-test-tools make --no-print-directory test-here WITHOUT='$(WITHOUT)' FULL=

.PHONY: test-full
test-full: ## Runs make test with all stories, all cases of each matrix, and the tests with the tag full
	@dev/with-test-tools make --no-print-directory test-here WITHOUT='$(WITHOUT)' FULL=true

# The tests run for long enough to gain from the optimizing compiler, which argLine in pom.xml turns off.
# With a larger first heap, garbage is collected less often.
.PHONY: test-here
test-here: kube browser elasticsearch
	@dev/timed compile $(MVN) test-compile
	@dev/timed tests dev/maven surefire:test -DexcludedGroups=$(or $(WITHOUT),none)$(if $(FULL), -Dtests.all=true,$(COMMA)full) \
	  -DargLine='-XX:+UseSerialGC -Xms1536m' -Dtest.times=target/times/classes.txt
	@. dev/versions && TESTS=KubernetesVersionTest dev/timed "oldest API server" dev/test-kubernetes $${EARLIER_KUBERNETES%% *}
	@head -11 target/times/classes.txt

.PHONY: test-server
test-server: ## Runs all tests on a real Elasticsearch without Kubernetes, some on each major version: make test-server TESTS=RestoreCoverageTest
	@dev/require-jdk
	@$(MVN) test-compile
	@TESTS='$(TESTS)' dev/test-server

.PHONY: test-kubernetes
test-kubernetes: kube ## Tests CRDs, manifests, chart and samples on the API server of each supported minor version
	@$(MVN) test-compile
	@. dev/versions && dev/test-kubernetes $(or $(API_SERVERS),$$EARLIER_KUBERNETES $$KUBERNETES $$LATER_KUBERNETES)

.PHONY: lint
lint: ## Runs shellcheck, ruff, mypy, ESLint and actionlint, checks the format, and compiles with Error Prone, where any warning is an error
	@dev/require-jdk
	@for part in shell python javascript workflows; do dev/timed "lint $$part" dev/lint-$$part; done
	@dev/timed "lint java" $(MVN) -Plint spotless:check test-compile

.PHONY: check
check: ## Formats, compiles what has changed, and runs the unit tests, in under a minute
	@dev/require-jdk
	@dev/stale
	@$(MVN) spotless:apply test -Dmaven.compiler.useIncrementalCompilation=false -Dtest.excluded='dev/shardwright/apiserver/**,dev/shardwright/scripts/**' -DexcludedGroups=simulation,kube,server,full \
	  -Dshardwright.kube.bin=target/not-in-make-check

.PHONY: simulate
simulate: ## Runs all simulations with many random stories, or one story with its trace: make simulate SEED=7
	@$(MVN) test -DargLine= $(if $(SEED)$(RUNS),-Dtest='SimulationTest#guaranteesHold' -Dsimulation.seed=$(or $(SEED),1) -Dsimulation.runs=$(or $(RUNS),1),-Dgroups=simulation -Dtests.all=true)

.PHONY: fuzz
fuzz: kube ## Creates random resources of all kinds on a real API server: make fuzz RUNS=20000 SEED=7
	@$(MVN) test -Dtest=FuzzTest -Dfuzz.seed=$(or $(SEED),1) -Dfuzz.runs=$(or $(RUNS),5000)

.PHONY: mutations
mutations: ## Searches, for each rule, a story that fails without it: make mutations SEED=1 RUNS=500
	@$(MVN) test -DargLine= -Dtest=MutationSearch -Dmutation.runs=$(or $(RUNS),200) -Dsimulation.seed=$(or $(SEED),1); cat target/mutation-seeds.txt

.PHONY: e2e
e2e: jar ## Runs the most important end-to-end tests on real pods
	@IMAGE=$(IMAGE) JAR=$(JAR) dev/timed e2e dev/e2e -De2e.excludedGroups=full,ratios

.PHONY: e2e-short
e2e-short: jar ## Runs the part of make e2e that covers the main job: a first apply, scaling, a recovery and a migration
	@IMAGE=$(IMAGE) JAR=$(JAR) E2E_FIRST_IMAGES=s3proxy dev/timed e2e dev/e2e -De2e.excludedGroups=full,ratios -Dtest=FirstApplyTest,ScalingTest,GeneratedRecoveryTest,MigrationTest

.PHONY: e2e-full
e2e-full: jar ## Runs all end-to-end tests, or some of them: make e2e-full TESTS='**/e2e/backup/*Test'. On your own Kubernetes: CLUSTER=existing
	@IMAGE=$(IMAGE) JAR=$(JAR) dev/e2e $(if $(TESTS),-Dtest='$(TESTS)') $(E2E_ARGS)

.PHONY: endurance
endurance: ## Runs random actions and faults against real pods, and checks the guarantees: make endurance SEED=7 MINUTES=30
	@dev/require-linux "make endurance"
	@dev/require-jdk
	@IMAGE=$(IMAGE) JAR=$(JAR) dev/endurance

.PHONY: recovery
recovery: ## Loses clusters with a random past, and compares what comes back: make recovery SEED=7 RUNS=3
	@dev/require-linux "make recovery"
	@dev/require-jdk
	@IMAGE=$(IMAGE) JAR=$(JAR) dev/recovery

.PHONY: verify
verify: ## Runs every check on the last commit, for hours, and continues where it was stopped. LEVEL=guarantees runs one class for each guarantee
	@dev/require-linux "make verify"
	$(foreach name,$(filter-out COMMIT LEVEL SHARD ONLY KEEP REPEAT RESULTS,$(.VARIABLES)),$(if $(filter command,$(origin $(name))),$(error make verify does not know $(name). Use COMMIT, LEVEL, SHARD, ONLY, KEEP, REPEAT or RESULTS)))
	@python3 -B dev/verify/verify.py $(if $(COMMIT),--commit='$(COMMIT)') $(if $(LEVEL),--level='$(LEVEL)') $(if $(SHARD),--shard='$(SHARD)') $(if $(ONLY),--only='$(ONLY)') \
	  $(if $(KEEP),--keep='$(KEEP)') $(if $(REPEAT),--repeat='$(REPEAT)') $(if $(RESULTS),--results='$(RESULTS)')

.PHONY: estimate
estimate: ## Lists what make verify runs, with the recorded times and their sum: make estimate LEVEL=guarantees
	@python3 -B dev/verify/estimate.py $(if $(LEVEL),--level='$(LEVEL)')

.PHONY: times
times: ## Writes the times of make verify on the last commit into dev/verify/times.txt. FROM=target takes those of make e2e-full
	@python3 -B dev/verify/record.py $(if $(FROM),'$(FROM)')

.PHONY: bench
bench: plugin ## Measures time, memory and requests, and updates docs and README: SECTIONS="start shards" selects sections
	@IMAGE=$(IMAGE) JAR=$(JAR) SECTIONS="$(SECTIONS)" dev/bench

.PHONY: docs
docs: ## Builds the site from docs/ into target/site/html, and fails on a broken link or anchor
	@dev/timed docs dev/site/build

# Folders count as sources, because deleting a file changes its folder. jar.built has the commit, and the time at which the build began.
.PHONY: jar
jar: ## Builds the operator as one jar, if a source or the commit has changed
	@dev/require-jdk
	@commit=$$(dev/commit); \
	if [ ! -e $(JAR) ] || ! grep -qsx "$$commit" target/jar.built || [ -n "$$(find pom.xml src/main deploy/crds -newer target/jar.built)" ]; then \
	  mkdir -p target; rm -f target/jar.built; echo "$$commit" >target/jar.began; \
	  dev/timed jar dev/details "building $(JAR)" dev/maven -Dcommit="$$commit" -Dmaven.test.skip=true package; \
	  mv target/jar.began target/jar.built; \
	fi

.PHONY: plugin
plugin: jar ## Builds the kubectl plugin with its own Java runtime into target/plugin, and as an archive into target/archives
	@deploy/plugin/build $(JAR)

.PHONY: image
image: jar ## Builds the operator's image without Docker, into the cache
	@dev/images/build operator $(JAR) $(IMAGE)

.PHONY: kube
kube: ## Downloads or builds the programs of Kubernetes and Prometheus that tests use
	@dev/require-linux "The API server of the tests"
	@dev/require-jdk
	@. dev/versions && dev/cluster build etcd kube-apiserver kubectl promtool helm-$$HELM_3 helm-$$HELM_4 kube-apiserver-$${EARLIER_KUBERNETES%% *}

.PHONY: elasticsearch
elasticsearch: ## Builds the Elasticsearch that tests run as a plain process
	@dev/require-jdk
	@dev/elasticsearch home >/dev/null

.PHONY: browser
browser: ## Installs Chromium for the tests of the console, if there is no browser
	@dev/require-browser

.PHONY: screenshots
screenshots: kube ## Writes the images of the console in docs/images
	@dev/require-browser --font
	@$(MVN) test -Dtest='ConsoleTest#everyViewFitsTheScreen' -Dconsole.screenshots=true

.PHONY: crds
crds: ## Generates deploy/crds, deploy/argocd, the fields and reasons in docs, and parts of the kubectl plugin
	@$(MVN) test -Dtest=GeneratedCrdTest -Dcrds.write=true

.PHONY: format
format: ## Formats the Java code
	@$(MVN) spotless:apply

.PHONY: clean-local
clean-local: ## Removes the local Kubernetes or kind cluster and the build output, and keeps the caches
	@[ ! -e /var/lib/shardwright-dev ] || dev/cluster down
	@dev/kind/cluster down
	@rm -rf target
