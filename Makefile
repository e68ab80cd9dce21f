# make help lists the targets.
SHELL := bash
MVN ?= mvn -B
JAVA ?= $(if $(JAVA_HOME),$(JAVA_HOME)/bin/)java
HOME_BUILT := target/parley
# What tries whole hosts is never shipped.
ACCEPTANCE = $(JAVA) -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow -cp "target/acceptance/lib/*"
# Without a locale, as on a new Debian, Java would print "?" for signs such as "≤".
UTF8_OUTPUT := -Dstdout.encoding=UTF-8 -Dsun.stdout.encoding=UTF-8
LAB = $(ACCEPTANCE) $(UTF8_OUTPUT) -Xmx1g $(LAB_OPTIONS) -Djava.awt.headless=true parley.acceptance.cluster.Laboratory
TRACE := acceptance/src/main/resources/parley/acceptance/load/college-messages.txt.gz
VERSION = $(shell sed -n 's|^ *<revision>\(.*\)</revision>|\1|p' pom.xml)
# Where ip and iptables are: su leaves root without it.
export PATH := $(PATH):/usr/sbin:/sbin
# Made for other programs, they keep some JVMs from starting, and print lines into the output of others.
unexport JAVA_TOOL_OPTIONS _JAVA_OPTIONS
# Each compilation loads Error Prone anew, which would fill a small code cache. Syntax trees live long, so they are copied only once.
# With less inlining, the optimizing compiler needs half the work. Type inference throws many exceptions from deep stacks.
# A later JDK may lack any of these options.
export MAVEN_OPTS ?= -XX:+IgnoreUnrecognizedVMOptions -XX:ReservedCodeCacheSize=256m -XX:+UseTransparentHugePages -Xlog:pagesize=off \
  -XX:+UseParallelGC -Xms1500m -XX:MetaspaceSize=256m -XX:+AlwaysTenure -XX:MaxJavaStackTraceDepth=24 \
  -XX:InlineSmallCode=400 -XX:FreqInlineSize=50 -XX:MaxInlineLevel=4 -XX:-DoEscapeAnalysis -XX:Tier3DelayOn=1 -XX:Tier3DelayOff=0

.DEFAULT_GOAL := build
.PHONY: build product run test test-frontend test-others test-page exhaustive style lint verify system operations evaluation chaos simulate model prices bench replay faults fuzz crash classes dist packages container clean help

COMMA := ,
MODULES := $(shell sed -n 's|^ *<module>\(.*\)</module>|\1|p' pom.xml)
PRODUCT := -Dmaven.test.skip -pl '!acceptance'
# Fills target/parley. Further options for Maven may follow.
BUILD_HOME = scripts/distribution/build_home.sh $(HOME_BUILT) $@ $(MVN) --

build: ## Build a runnable Parley in target/parley, the tests and the laboratory (the default)
	@$(BUILD_HOME)

product: ## Build only target/parley
	@$(BUILD_HOME) $(PRODUCT)

ifdef LIVE
run: export PARLEY_JAVA_OPTIONS += -Dparley.web.folder="$(CURDIR)/frontend/src/main/resources/parley/frontend/web"
endif
run: product ## Run three hosts on this machine until Ctrl-C; EMPTY=yes omits the sample users; LIVE=yes serves the web UI from its sources
	scripts/run_local.sh $(if $(EMPTY),--empty)

# Changes nothing that the build has made, so several can run at once.
COMPILED = -Pcompiled
# The optimizing compiler and a large heap pay off only while Maven compiles much.
SHORT_MVN = MAVEN_OPTS='$(MAVEN_OPTS) -XX:TieredStopAtLevel=1 -Xms128m' $(MVN)
BY_CLASS = acceptance/show_progress.sh class
BY_MODULE = acceptance/show_progress.sh module

# Runs a command that tests, and summarizes the reports of the suite with this target's name.
define suite
	@rm -rf $(MODULES:=/target/reports/$@)
	@set -o pipefail; $(1); status=$$?; acceptance/summarize_tests.sh $@ && exit $$status
endef
TAGS = $@
TAGGED = $(SHORT_MVN) $(COMPILED) verify -fae -Dtest.suite=$@ -Dtest.tags='$(TAGS)' $(TEST_OPTIONS) | $(BY_CLASS)

style: ## Check formatting, and lint and type-check the web UI, without a build
	@scripts/install_tools.sh test
	$(MVN) -q spotless:check
	frontend/check_page.sh --lint

lint: style build ## Run make style, and compile with Error Prone and fatal warnings
	@set -o pipefail; $(MVN) $(COMPILED) -Perror-prone test-compile -T 2 | scripts/distribution/shorten_maven_output.sh

test: ## Run the unit tests, a sample of each matrix, and one smoke test on three hosts; ONLY=Class, Class#method or file.js runs any one test
ifdef ONLY
	+$(call suite,acceptance/run_test.sh "$$ONLY" env $(SHORT_MVN) | $(BY_CLASS))
else
	@scripts/install_tools.sh test
	+$(call suite,$(MAKE) --no-print-directory --keep-going -j 3 test-page test-frontend test-others)
endif

exhaustive: ## Run the rest of the deterministic tests: whole matrices, all scenarios, long searches, large inputs and the architecture rules
	@scripts/install_tools.sh test
	+$(call suite,$(MAKE) --no-print-directory --keep-going -j 3 test-page test-frontend test-others SUITE=$@)

verify: ## Run the Java tests of make test and make exhaustive in one pass
	@scripts/install_tools.sh test
	+$(call suite,$(MAKE) --no-print-directory --keep-going -j 2 test-frontend test-others SUITE=$@)

# Maven would test one module after another. The frontend's tests take as long as all others together, so they run beside those.
SUITE := test
SELECT_test := -Dtest.tags='none() | sampled' -Dtest.sample
# These tests run for minutes, so the optimizing compiler pays off, if it inlines little.
SELECT_exhaustive := -Dtest.tags='sampled | (exhaustive & !system)' \
  -Dtest.compiler='-XX:InlineSmallCode=600 -XX:FreqInlineSize=100 -XX:MaxInlineLevel=9 -XX:-OmitStackTraceInFastThrow'
define test-part
	@set -o pipefail; $(SHORT_MVN) $(COMPILED) verify -Dtest.suite=$(SUITE) $(SELECT_$(SUITE)) $(1) | $(BY_MODULE)
endef
# In make exhaustive, SecrecyTest alone takes almost as long as all other modules.
FRONTEND_PROCESSES = $(if $(filter exhaustive,$(SUITE)),1C,0.5C)
test-frontend: build
	$(call test-part,-Dtest.processes=$(FRONTEND_PROCESSES) -pl frontend -am -Dsurefire.includes='parley/frontend/**/*Test.java')
test-others: build
	$(call test-part,-Dtest.processes=0.5C -Dsurefire.excludes='parley/frontend/**$(COMMA)**/*$$*')
# These tests run beside the build, for which all others wait.
test-page:
	@nice -n 19 frontend/check_page.sh --$(SUITE)

# Two classes with real hosts keep two cores busy. The other classes mostly wait. The two kinds do not overlap, because hosts would starve the converters of clips.
system: TEST_OPTIONS = -Dtest.clusters=2 -Dtest.processes=3
system: TAGS = system & !operations
system: build ## Run the tests with real sockets, processes and time: each feature on real hosts, faults, ZooKeeper, browsers, an upgrade
	@scripts/install_tools.sh system
	$(call suite,$(TAGGED))

operations: build target/keycloak target/openapi-generator-cli.jar ## Test the procedures of design/operators/README.md on real hosts, the side paths of features, packages, third-party apps, Firefox, WebKitGTK, sign-on providers, fresh seeds and the laboratory itself
	@scripts/install_tools.sh operations
	$(call suite,$(TAGGED))

KEYCLOAK := 26.5.6
target/keycloak:
	@scripts/install_tools.sh
	$(MVN) -q -N dependency:unpack -Dartifact=org.keycloak:keycloak-quarkus-dist:$(KEYCLOAK):tar.gz \
	  -DoutputDirectory=target -Dmdep.overWriteReleases
	mv target/keycloak-$(KEYCLOAK) $@

OPENAPI_GENERATOR := 7.27.0
target/openapi-generator-cli.jar:
	@scripts/install_tools.sh
	$(MVN) -q -N dependency:copy -Dartifact=org.openapitools:openapi-generator-cli:$(OPENAPI_GENERATOR) \
	  -DoutputDirectory=target -Dmdep.stripVersion

EVALUATION_VARIABLES := EXPERIMENTS SECONDS POSTS PEOPLE BASELINE COMMUNITIES CELLS REPETITIONS RATE COLD
# Expands to NAME='value' for each of the named variables that is set.
assignments = $(foreach name,$(1),$(if $($(name)),$(name)='$($(name))'))
# The clients of this experiment share the cores with hosts that are short of them, so they do without the optimizing compiler.
ifeq ($(EXPERIMENTS),online)
evaluation: LAB_OPTIONS = -XX:TieredStopAtLevel=1 -Xms1g
endif
evaluation: build ## Measure EXPERIMENTS=followers,kills,writes,pages, which takes one to three hours; design/evaluation.md has the other experiments and their variables
	acceptance/run_evaluation.sh $(call assignments,$(EVALUATION_VARIABLES)) -- \
	  $(LAB) parley.acceptance.evaluation.EvaluationMain --home "$(CURDIR)/$(HOME_BUILT)" --trace $(TRACE)

chaos: build ## Inject random faults under load for MINUTES=10, check what users saw, then run hostile clients; SEED=n repeats a run; SPARE=3 spares the processes of host 3 and reports their resource growth
	$(LAB) parley.acceptance.scenarios.ChaosMain --home "$(CURDIR)/$(HOME_BUILT)" $(if $(ONLY),--only $(ONLY)) \
	  $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED)) $(if $(SPARE),--spare $(SPARE))

simulate: build ## Search random schedules for MINUTES=1 on all cores, then run the long searches with fixed seeds, and make crash with KILLS=50; SEED=n HOSTS=3 repeats one schedule
	$(JAVA) -XX:+UseSerialGC -Xmx1g -cp "timeline-service/target/test-classes:$(HOME_BUILT)/lib/*" \
	  $(if $(MINUTES),-Dminutes=$(MINUTES)) $(if $(SEED),-Dseed=$(SEED)) $(if $(HOSTS),-Dhosts=$(HOSTS)) $(if $(OBSERVERS),-Dobservers=$(OBSERVERS)) \
	  parley.timelineservice.simulation.Simulate
ifndef SEED
	$(call suite,$(TAGGED))
	@$(MAKE) --no-print-directory -o build crash KILLS=$(or $(KILLS),50)
endif

# A write runs only once in each turn, so its code must be compiled early.
prices: build ## List the CPU time of every call, Mastodon route and background task, the worst first; TURNS=3 takes some minutes
	$(SHORT_MVN) -q $(COMPILED) test-compile dependency:build-classpath -pl frontend -am -Dmdep.skip=false -Dmdep.outputFile=target/test.classpath
	$(JAVA) -XX:+UseSerialGC -Xmx2g -Xmn256m -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.05 -XX:ReservedCodeCacheSize=240m \
	  --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow \
	  -cp "frontend/target/test-classes:frontend/target/classes:$$(cat frontend/target/test.classpath)" \
	  $(if $(TURNS),-Dturns=$(TURNS)) parley.frontend.cost.Prices

# Shortcuts for single experiments.
bench: EXPERIMENTS = costs
replay: EXPERIMENTS = replay
faults: EXPERIMENTS = faults
bench: evaluation ## Measure commit latency against a minimal pipeline, and peak throughput
replay: evaluation ## Replay a real trace, kill the primary halfway, and check every delivery
faults: evaluation ## Measure the pause for each kind of fault, which takes hours; CELLS=kill-*,stop-primary REPETITIONS=3 selects a subset
fuzz: ONLY = clients
fuzz: MINUTES = 5
fuzz: chaos ## Run only the hostile clients, for MINUTES=5

model: ## Search the Spin models of the replication rules exhaustively; SCOPES=ci takes a minute, and any other word selects lines of design/model/scopes.txt
	@scripts/install_tools.sh model
	acceptance/check_model.sh $(SCOPES)

crash: build ## End a process that writes the log KILLS=400 times, in every way, and compare its state with a replay of the log
	rm -rf target/crash
	mkdir -p target/crash
	$(JAVA) -XX:+UseSerialGC -Xmx128m -cp "timeline-service/target/test-classes:$(HOME_BUILT)/lib/*" \
	  $(if $(KILLS),-Dkills=$(KILLS)) $(if $(SEED),-Dseed=$(SEED)) \
	  parley.timelineservice.store.Crash target/crash

# For scripts that call it after a change. The first start of a new build lists and archives its classes.
classes: build

# An earlier build may have left other versions of libraries.
dist: ## Build target/parley-VERSION.tar.gz and .deb, for hosts and clients, and the Maven repository target/maven with the library
	rm -rf $(HOME_BUILT)/lib
	@$(BUILD_HOME) $(PRODUCT) license:aggregate-add-third-party
	@$(MAKE) --no-print-directory packages
	@scripts/distribution/maven_repository.sh $(VERSION) target/maven

# Packs what is in target/parley, without a build.
packages: PACKAGE = $(dir $(HOME_BUILT))parley-$(VERSION)
packages:
	@scripts/distribution/build_packages.sh $(HOME_BUILT) $(VERSION) $(PACKAGE)

container: dist ## Build the image localhost/parley with Podman; needs root and debootstrap, or BASE=a Debian image
	scripts/container/build.sh target/parley-$(VERSION).tar.gz $(BASE)

clean: ## Remove all build output; keep the data
	$(MVN) -q clean
	rm -rf target

help: ## List the targets
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1\t\2/p' Makefile | expand -t 20
