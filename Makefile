# make help lists the targets.
SHELL := bash
MVN ?= mvn -B
JAVA ?= $(if $(JAVA_HOME),$(JAVA_HOME)/bin/)java
HOME_BUILT := target/parley
# What tries whole hosts is never shipped.
ACCEPTANCE = $(JAVA) -XX:+UseSerialGC -cp "target/acceptance/lib/*"
# Without a locale, as on a new Debian, Java would print "?" for signs such as "≤".
UTF8_OUTPUT := -Dstdout.encoding=UTF-8 -Dsun.stdout.encoding=UTF-8
LAB = $(ACCEPTANCE) $(UTF8_OUTPUT) -Xmx1g -Djava.awt.headless=true parley.acceptance.cluster.Laboratory
TRACE := acceptance/src/main/resources/parley/acceptance/load/college-messages.txt.gz
VERSION = $(shell sed -n 's|^ *<parley.release>\(.*\)</parley.release>|\1|p' pom.xml)
# Where ip and iptables are: su leaves root without it.
export PATH := $(PATH):/usr/sbin:/sbin
# Made for other programs, they keep some JVMs from starting, and print lines into the output of others.
unexport JAVA_TOOL_OPTIONS _JAVA_OPTIONS
# Each compilation loads Error Prone anew, which would fill a small code cache. A larger heap saves collections.
export MAVEN_OPTS ?= -XX:+UseParallelGC -XX:ReservedCodeCacheSize=256m -Xms768m

.DEFAULT_GOAL := build
.PHONY: build product run test test-frontend test-others test-page lint verify system operations evaluation chaos simulate bench replay faults fuzz crash classes dist packages container clean help

# Reduces Maven's output to a line for each module, warnings and errors. Without tests, their jars are rightly empty.
PROGRESS = sed -u -e 's|.*Building Parley: \(.*\) [0-9][^ ]* *\(\[.*\]\)|\2 \1|' -e '/\[INFO\]/d' -e '/JAR will be empty/d'

COMMA := ,
PRODUCT := -Dmaven.test.skip -Dspotless.check.skip -pl '!acceptance'

# Fills target/parley. The argument has further options for Maven.
define package
	@scripts/install_tools.sh
	@[ -d $(HOME_BUILT) ] || echo 'Building; the first time this downloads libraries and takes some minutes.'
	@# Maven adds the new version of a library, and leaves the old one on the class path.
	@[ ! pom.xml -nt $(HOME_BUILT)/lib ] || rm -rf $(HOME_BUILT)/lib target/acceptance/lib
	@set -o pipefail; $(MVN) package -DskipTests $(1) | $(PROGRESS)
	@mkdir -p $(HOME_BUILT)
	@rm -rf $(HOME_BUILT)/scripts $(HOME_BUILT)/zk-conf $(HOME_BUILT)/design
	@cp -r scripts zk-conf design README.md $(HOME_BUILT)
	@rm -rf $(HOME_BUILT)/zk-conf/state $(HOME_BUILT)/zk-conf/local/state
endef

build: ## Build a runnable Parley in target/parley, the tests and the laboratory (the default)
	$(call package)

product: ## Build only target/parley, without any checks
	$(call package,$(PRODUCT))

run: product ## Run three hosts on this machine until Ctrl-C; EMPTY=yes omits the sample users
	scripts/run_local.sh $(if $(EMPTY),--empty)

# In `make lint test system`, each target reuses the classes of an earlier one.
LINTED = $(filter lint,$(MAKECMDGOALS))
TESTED = $(filter test,$(MAKECMDGOALS))
# The optimizing compiler pays off only while Maven compiles.
COMPILED_MVN = MAVEN_OPTS='$(MAVEN_OPTS) -XX:TieredStopAtLevel=1' $(MVN) -Pcompiled
VERIFY = $(if $(TESTED),$(COMPILED_MVN),$(MVN)) verify

lint: ## Check formatting, compile with Error Prone, and lint and type-check the web UI
	@scripts/install_tools.sh test
	$(MVN) -q spotless:check
	frontend/check_page.sh --lint
	@# Maven would skip classes that were compiled without Error Prone.
	@rm -rf */target/classes */target/test-classes
	$(call package,-T 2 -Perror-prone -Dspotless.check.skip)

test: PAGE_TESTS = test-page
test: $(LINTED) verify ## Run the deterministic tests and one smoke test on three hosts

verify:
	@scripts/install_tools.sh test
	$(if $(LINTED),,$(call package,-T 2 -Dspotless.check.skip))
	@rm -rf */target/surefire-reports */target/failsafe-reports frontend/target/page-tests.txt
	@$(MAKE) --no-print-directory --keep-going -j 3 test-frontend test-others $(PAGE_TESTS); \
	  status=$$?; acceptance/count_tests.sh; exit $$status

# Maven would test one module after another. The frontend's tests take longer than all others together, so they run beside those.
# Each part gets half of the processors, because a further JVM would warm up anew. Concurrent downloads must not share partial files.
define test-part
	@set -o pipefail; $(COMPILED_MVN) verify -Dtest.processes=0.5C -Daether.connector.resumeDownloads=false $(1) | \
	  sed -u -e '/^\[INFO\] Tests run: .* -- in /s/^\[INFO\] //' -e '/^\[INFO\]/d'
endef
test-frontend:
	$(call test-part,-pl frontend -am -Dsurefire.includes='parley/frontend/**/*Test.java')
test-others:
	$(call test-part,-Dsurefire.excludes='parley/frontend/**$(COMMA)**/*$$*')
test-page:
	@frontend/check_page.sh --test

system: $(TESTED) ## Run the tests with real sockets, processes and time: whole clusters, ZooKeeper, browsers, an upgrade
	@scripts/install_tools.sh system
	$(VERIFY) -Dtest.tags=system

operations: $(TESTED) target/keycloak ## Test the procedures of design/operators/README.md on real hosts, packages, third-party apps, Firefox, WebKitGTK, sign-on providers, fresh seeds and the laboratory itself
	@scripts/install_tools.sh operations
	$(VERIFY) -Dtest.tags=operations

KEYCLOAK := 26.5.6
target/keycloak:
	@scripts/install_tools.sh
	$(MVN) -q -N dependency:unpack -Dartifact=org.keycloak:keycloak-quarkus-dist:$(KEYCLOAK):tar.gz \
	  -DoutputDirectory=target -Dmdep.overWriteReleases
	mv target/keycloak-$(KEYCLOAK) $@

evaluation: build ## Measure EXPERIMENTS=followers,kills,writes,pages (the default, about an hour) for design/evaluation.md, which names the others; POSTS=1000000 and PEOPLE=2000 reduce the data; BASELINE=folder compares reading, pages, ordinary, cold, opening or million with another build; EXPERIMENTS=million measures PEOPLE=1000000 members, needs 20 GB of memory, and keeps their data in COMMUNITIES=target/communities
	@scripts/install_tools.sh plots
	@$(if $(findstring reading,$(EXPERIMENTS))$(findstring pages,$(or $(EXPERIMENTS),pages)),scripts/install_tools.sh evaluation)
	@$(if $(findstring opening,$(EXPERIMENTS)),scripts/install_tools.sh opening)
	@$(if $(findstring faults,$(EXPERIMENTS)),scripts/install_tools.sh faults)
	$(LAB) parley.acceptance.evaluation.EvaluationMain --home "$(CURDIR)/$(HOME_BUILT)" --trace $(TRACE) \
	  $(if $(EXPERIMENTS),--experiments '$(EXPERIMENTS)') $(if $(SECONDS),--seconds $(SECONDS)) $(if $(POSTS),--posts $(POSTS)) \
	  $(if $(PEOPLE),--people $(PEOPLE)) $(if $(BASELINE),--baseline '$(BASELINE)') \
	  $(if $(COMMUNITIES),--communities '$(COMMUNITIES)') \
	  $(if $(CELLS),--cells '$(CELLS)') $(if $(REPETITIONS),--repetitions $(REPETITIONS)) $(if $(RATE),--rate $(RATE)) $(if $(COLD),--cold)

chaos: build ## Inject random faults under load for MINUTES=10, check what users saw, then run hostile clients; SEED=n repeats a run; SPARE=3 spares the processes of host 3 and reports their resource growth
	$(LAB) parley.acceptance.scenarios.ChaosMain --home "$(CURDIR)/$(HOME_BUILT)" $(if $(ONLY),--only $(ONLY)) \
	  $(if $(MINUTES),--minutes $(MINUTES)) $(if $(SEED),--seed $(SEED)) $(if $(SPARE),--spare $(SPARE))

simulate: build ## Search random schedules for MINUTES=1 on all cores, then run make crash with KILLS=50; SEED=n HOSTS=3 repeats one schedule
	$(JAVA) -XX:+UseSerialGC -Xmx1g -cp "timeline-service/target/test-classes:$(HOME_BUILT)/lib/*" \
	  $(if $(MINUTES),-Dminutes=$(MINUTES)) $(if $(SEED),-Dseed=$(SEED)) $(if $(HOSTS),-Dhosts=$(HOSTS)) $(if $(OBSERVERS),-Dobservers=$(OBSERVERS)) \
	  parley.timelineservice.simulation.Simulate
	$(if $(SEED),,@$(MAKE) --no-print-directory -o build crash KILLS=$(or $(KILLS),50))

# Shortcuts for single experiments.
bench: EXPERIMENTS = costs
replay: EXPERIMENTS = replay
faults: EXPERIMENTS = faults
bench: evaluation ## Measure commit latency against a minimal pipeline, and peak throughput
replay: evaluation ## Replay a real trace, kill the primary halfway, and check every delivery
faults: evaluation ## Measure the pause for each kind of fault, which takes hours; CELLS=kill-*,stop-primary REPETITIONS=3 selects a subset; RATE=60 is the posts per second and host; COLD=yes skips the warm-up; CELLS=clients-* measures what apps and browsers wait, in minutes, and with BASELINE=folder for another build too
fuzz: ONLY = clients
fuzz: MINUTES = 5
fuzz: chaos ## Run only the hostile clients, for MINUTES=5

crash: build ## End a process that writes the log KILLS=400 times, in every way, and compare its state with a replay of the log
	rm -rf target/crash
	mkdir -p target/crash
	$(JAVA) -XX:+UseSerialGC -Xmx128m -cp "timeline-service/target/test-classes:$(HOME_BUILT)/lib/*" \
	  $(if $(KILLS),-Dkills=$(KILLS)) $(if $(SEED),-Dseed=$(SEED)) \
	  parley.timelineservice.store.Crash target/crash

# For scripts that call it after a change. The first start of a new build lists and archives its classes.
classes: build

# An earlier build may have left other versions of libraries.
dist: ## Build target/parley-VERSION.tar.gz and .deb, for hosts and clients
	rm -rf $(HOME_BUILT)/lib
	$(call package,$(PRODUCT) license:aggregate-add-third-party)
	@$(MAKE) --no-print-directory packages

# Everybody may read what is unpacked, whatever the umask of the build was.
packages: PACKAGE = $(dir $(HOME_BUILT))parley-$(VERSION)
packages:
	tar -czf $(PACKAGE).tar.gz --owner=0 --group=0 --mode=u=rwX,go=rX \
	  --transform 's|^parley|parley-$(VERSION)|' \
	  --exclude install_tools.sh --exclude scripts/debian --exclude 'cluster*.p12' -C $(dir $(HOME_BUILT)) \
	  parley/lib parley/scripts parley/zk-conf parley/design parley/README.md
	@echo $(PACKAGE).tar.gz
	@scripts/debian/build.sh $(HOME_BUILT) $(VERSION) $(PACKAGE).deb

container: dist ## Build the image localhost/parley with Podman; needs root and debootstrap, or BASE=a Debian image
	scripts/container/build.sh target/parley-$(VERSION).tar.gz $(BASE)

clean: ## Remove all build output; keep the data
	$(MVN) -q clean
	rm -rf target

help: ## List the targets
	@sed -n 's/^\([a-z-]*\):.*## \(.*\)/  make \1\t\2/p' Makefile | expand -t 20
