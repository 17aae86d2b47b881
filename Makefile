.PHONY: run test gen lint format bench shots mutate dist dist-check

run:
	./run.sh

test:
	./test.sh

# Regenerates the TypeScript types in web/src/contract and the other golden files.
gen:
	npm ci --prefix eng/openapi --prefer-offline --no-audit --no-fund --loglevel=error
	cd web && npx vitest run tests/searchEntries.test.ts --update
	UPDATE_GOLDEN=1 dotnet run --project tests/Architecture

lint:
	eng/lint.sh

format:
	dotnet tool restore
	dotnet csharpier format bench eng src tests Directory.* Jarvis.slnx
	cd web && npx biome check --write
	cd models && ../web/node_modules/.bin/biome check --write

# Builds the release files in artifacts/dist. STAGES selects stages: make dist STAGES='deb-amd64 checksums'.
dist:
	packaging/dist.sh $(STAGES)

# Installs and runs the amd64 release files in a fresh Debian root. Needs root or sudo.
dist-check:
	packaging/verify.sh $(CHECKS)

bench:
	bench/run.sh

shots:
	cd web && npm run shots

# Runs mutation tests on one project. FILES restricts them to matching files, for example
# make mutate FILES='**/ApprovalExecutor.cs'. All of Safety takes about two hours on two cores.
PROJECT ?= Safety
FILES ?= **/*.cs
mutate:
	dotnet tool restore
	cd tests/$(PROJECT).Tests && nice -n 10 dotnet stryker --test-runner mtp --project $(PROJECT).csproj --concurrency 2 --mutate "$(FILES)"
