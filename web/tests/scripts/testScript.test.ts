import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Checkout, type ScriptResult } from './checkout.ts'

const DOTNET_TESTS = readFileSync(join(import.meta.dirname, 'dotnet-tests.sh'), 'utf8')

/** Vitest and Playwright, each with one passing test. */
const NPX = `
echo "npx $*" >>"$CALLS"
for argument; do
  if [[ $argument == --outputFile.json=* ]]; then echo '{"numPassedTests":1}' >"$(cut -d = -f 2 <<<"$argument")"; fi
done
if [[ $2 == playwright ]]; then echo '{"stats":{"expected":1}}' >"$PLAYWRIGHT_JSON_OUTPUT_NAME"; fi`

const INSTALLERS = `
install_debian_packages() { ! printenv BREAK_APT; }
install_test_tools() { :; }
install_npm_packages() { :; }
`

const TESTS = {
  'Server.Tests': 'A Default\nB Default\nC Default\nD Default\nE Full\nF Full\nG Long\n',
  'Safety.Tests': 'S Default\n',
}

function createCheckout(): Checkout {
  const checkout = new Checkout('test.sh', 'eng/test', 'eng/run-build.sh', 'eng/lint-workflows.sh')
  checkout.write('eng/test/install.sh', INSTALLERS, 'a')
  const programs = ['bin/dotnet', 'bin/npm', 'bin/dpkg', 'bin/actionlint', 'eng/lint.sh', 'packaging/dist.sh']
  for (const program of [...programs, 'artifacts/bin/Bench/debug/Jarvis.Bench']) {
    checkout.writeProgram(program, `echo "${program} $*" >>"$CALLS"`)
  }
  checkout.writeProgram('bin/npx', NPX)
  checkout.writeProgram('tests/patches.sh', 'echo "patches $*" >>"$CALLS"; echo "1 caught, 0 not caught"')
  for (const [project, tests] of Object.entries(TESTS)) {
    checkout.write(`tests/${project}/${project}.csproj`, '')
    checkout.write(`artifacts/bin/${project}/debug/Jarvis.${project}`, DOTNET_TESTS)
    checkout.write(`artifacts/bin/${project}/debug/Jarvis.${project}.tests`, tests)
  }
  // B depends on JARVIS_LONG through a helper, and C through an extension method that uses the helper.
  checkout.write('tests/Testing/Rounds.cs', 'static class Rounds { Read("JARVIS_LONG"); }')
  checkout.write('tests/Testing/Repeats.cs', 'static class Repeats { Repeat(this Rig rig) => Rounds.Count; }')
  checkout.write('tests/Server.Tests/B.cs', 'public sealed class B { Rounds.Count; }')
  checkout.write('tests/Server.Tests/C.cs', 'public sealed class C { rig.Repeat(); }')
  checkout.write('tests/Server.Tests/Others.cs', 'class A;\nclass D;\nclass E;\nclass F;\nclass G;')
  checkout.write('tests/Safety.Tests/S.cs', 'class S;')
  checkout.write('web/tests/support/rounds.ts', 'process.env.JARVIS_LONG')
  checkout.write('web/tests/e2e/voice.spec.ts', "import '../support/rounds.ts'")
  checkout.write('web/tests/e2e/chat.spec.ts', '')
  checkout.commit()
  return checkout
}

const listTests = (result: ScriptResult) =>
  result.calls
    .filter((call) => call.startsWith('test '))
    .map((call) => call.slice('test '.length))
    .sort()

it('runs each test once across the levels, and again only if it depends on JARVIS_LONG', () => {
  const checkout = createCheckout()

  const plain = checkout.run('./test.sh')
  expect(listTests(plain)).toEqual(['A', 'B', 'C', 'D', 'S'])
  expect(plain).toMatchObject({ code: 0, lastLine: '7 passed, 0 failed' })

  const full = checkout.run('./test.sh --full')
  expect(listTests(full)).toEqual(['E', 'F'])
  expect(full.calls.join('\n')).not.toMatch(/lint\.sh|journeys/)
  expect(full.calls.join('\n').match(/(?<=--project=e2e --shard=)\S+/g)).toEqual(['1/3', '2/3', '3/3'])
  expect(full.output).toContain(`full level for commit ${checkout.git('rev-parse', '--short', 'HEAD')}:`)
  expect(full).toMatchObject({ code: 0, lastLine: '16 passed, 0 failed' })

  const long = checkout.run('./test.sh --long')
  expect(listTests(long)).toEqual(['B long', 'C long', 'G long'])
  expect(long.calls.filter((call) => call.includes('playwright'))).toEqual([expect.stringContaining('voice')])
  expect(long.calls).toContain('patches --shard 3/3')
  expect(long).toMatchObject({ code: 0, lastLine: '24 passed, 0 failed' })

  expect(checkout.run('./test.sh --long')).toMatchObject({ code: 0, calls: [], lastLine: long.lastLine })
})

it('runs everything in a plain run, whose failure replaces an earlier pass', () => {
  const checkout = createCheckout()
  expect(listTests(checkout.run('./test.sh --part server'))).toEqual(['A', 'B', 'C', 'D'])

  const plain = checkout.run('./test.sh', { ON_A: 'false' })

  expect(listTests(plain)).toEqual(['A', 'B', 'C', 'D', 'S'])
  expect(plain).toMatchObject({ code: 1, lastLine: '6 passed, 1 failed' })
  expect(checkout.run('./test.sh --status')).toMatchObject({ code: 1, lastLine: plain.lastLine })
  expect(checkout.run('./test.sh --part server-1').output).toContain('failure: server-2 server-3\n')
})

it('counts each missing part as a failure', () => {
  const result = createCheckout().run('./test.sh --part server-1 --part lint')

  expect(listTests(result)).toEqual(['A', 'D'])
  expect(result.output).toContain('each counts as a failure: vitest server-2 server-3 dotnet journeys\n')
  expect(result).toMatchObject({ code: 3, lastLine: '2 passed, 5 failed' })
})

it('repeats only the failed part, and every part with --fresh', () => {
  const checkout = createCheckout()
  const failed = checkout.run('./test.sh --part server', { ON_B: 'false' })
  expect(failed.output).toContain('error: these parts failed: server-2\n')
  expect(failed.code).toBe(1)

  expect(listTests(checkout.run('./test.sh --part server'))).toEqual(['B'])
  expect(listTests(checkout.run('./test.sh --part server-3 --fresh'))).toEqual(['C'])
})

it('continues with the interrupted part, even if its program exits with 0', () => {
  const checkout = createCheckout()
  const interrupt = 'trap : TERM; sleep 600 & kill "$SCRIPT_PID"; wait; true'
  expect(checkout.run('./test.sh --part server', { ON_B: interrupt }).code).toBe(130)

  expect(listTests(checkout.run('./test.sh --part server'))).toEqual(['B', 'C'])
})

it('counts a result only for the same sources and test settings', () => {
  const checkout = createCheckout()
  const isLintRecorded = (variables = {}) =>
    /lint +ok/.test(checkout.run('./test.sh --status', variables).output)
  checkout.write('new.txt', 'tested')
  const result = checkout.run('./test.sh --part lint')
  expect(result.output).toContain('with uncommitted changes:')
  expect(result.calls).toEqual(['eng/lint.sh'])
  expect(checkout.git('status', '--porcelain')).toBe('?? new.txt')

  checkout.write('new.txt', 'edited')
  expect(isLintRecorded()).toBe(false)

  checkout.write('new.txt', 'tested')
  checkout.commit()
  expect(isLintRecorded()).toBe(true)
  expect(isLintRecorded({ JARVIS_SEEDS: '3' })).toBe(false)
})

it('repeats the test of a clean clone after a commit', () => {
  const checkout = createCheckout()
  checkout.write('new.txt', '')
  expect(checkout.run('./test.sh --full --part newcomer').output).toMatch(/newcomer +ok/)

  checkout.commit()

  expect(checkout.run('./test.sh --full --status').output).toMatch(/newcomer +missing/)
})

it('does not record a part during which the sources changed', () => {
  const checkout = createCheckout()
  const result = checkout.run('./test.sh --part server', { ON_B: 'touch new.txt' })
  expect(result.output).toContain('error: the sources changed during the run')
  expect(result.code).toBe(1)

  checkout.remove('new.txt')

  expect(listTests(checkout.run('./test.sh --part server'))).toEqual(['B', 'C'])
})

it.each([
  ['BREAK_LIST', 'error: cannot list the tests of Server.Tests'],
  ['BREAK_APT', 'error: Debian packages failed'],
])('does not count a part as passed after %s', (variable, error) => {
  const checkout = createCheckout()
  const result = checkout.run('./test.sh --part server-2', { [variable]: '1' })
  expect(result.output).toContain(error)
  expect(result.code).toBe(1)

  expect(checkout.run('./test.sh --status').output).not.toMatch(/server-2 +ok/)
})

it('does not record a run with a pattern', () => {
  const checkout = createCheckout()
  expect(checkout.run('./test.sh Sample').code).toBe(0)

  expect(checkout.run('./test.sh --status').lastLine).toBe('0 passed, 7 failed')
})

it('builds the web UI for a pattern only if its sources have changed', () => {
  const checkout = createCheckout()
  const buildsWeb = (command: string) =>
    checkout.run(command).calls.some((call) => call.includes('silent build'))
  checkout.write('web/src/main.ts', '')
  expect(buildsWeb('./test.sh Sample')).toBe(true)

  checkout.write('web/dist/index.html', '')
  expect(buildsWeb('./test.sh Sample')).toBe(false)
  expect(buildsWeb('./test.sh')).toBe(true)

  checkout.run('touch -d 2020-01-01 web/dist/index.html')
  expect(buildsWeb('./test.sh Sample')).toBe(true)
})

it('runs a whole level outside a Git checkout, but no single part', () => {
  const checkout = createCheckout()
  checkout.remove('.git')

  expect(checkout.run('./test.sh --full')).toMatchObject({ code: 0, lastLine: '16 passed, 0 failed' })
  expect(checkout.run('./test.sh --part lint').output).toContain('need a Git checkout')
})

it('lists the parts of a level', () => {
  const result = createCheckout().run('./test.sh --list-parts')

  expect(result.output).toBe('lint\nvitest\nserver-1\nserver-2\nserver-3\ndotnet\njourneys\n')
})

it('rejects invalid options for parts before anything runs', () => {
  const checkout = createCheckout()
  const errors = {
    '--part': '--part needs a value',
    '--part --full': '--part needs a value',
    '--part server-9': "there is no part 'server-9'",
    '--part lint-1': "there is no part 'lint-1'",
    "--part '*'": "there is no part '*'",
    '--full --part soak': "the part 'soak' needs --long",
    '--part lint Sample': 'cannot be combined with --quick, --cluster or a pattern',
    '--quick --status': 'cannot be combined with --quick, --cluster or a pattern',
    '--status --fresh': '--status cannot be combined with --part or --fresh',
    '--status --list-parts': '--list-parts cannot be combined with --status',
  }
  for (const [options, error] of Object.entries(errors)) {
    const result = checkout.run(`./test.sh ${options}`)
    expect(result.output.split('\n')[0], options).toContain(error)
    expect(result, options).toMatchObject({ code: 2, calls: [] })
  }
})
