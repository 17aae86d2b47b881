import { expect, it } from 'vitest'
import { Checkout } from './checkout.ts'

/** The stand-ins build nothing, so run.sh ends after the build. */
function createCheckout(): Checkout {
  const checkout = new Checkout('run.sh', 'eng/run-build.sh', 'global.json')
  checkout.writeProgram('bin/npm', 'echo "npm $* PRECOMPRESS=$PRECOMPRESS" >>"$CALLS"; echo npm output')
  checkout.writeProgram(
    'bin/dotnet',
    '[[ $1 == build ]] || exit 0; echo "dotnet $*" >>"$CALLS"; eval "$ON_BUILD"',
  )
  return checkout
}

it('reports each step of the first build, and omits the work for a release', () => {
  const result = createCheckout().run('./run.sh')

  expect(result.output).toMatch(
    /^Installing the web UI's packages…$.*^Installed the web UI's packages \(\d+ s\)\.$/ms,
  )
  expect(result.output).toMatch(/^Building the web UI…$.*^Built the web UI \(\d+ s\)\.$/ms)
  expect(result.output).toMatch(/^Building the server…$.*^Built the server \(\d+ s\)\.$/ms)
  expect(result.output).not.toContain('npm output')
  expect(result.calls).toContainEqual(expect.stringMatching(/^npm .* build .* PRECOMPRESS=no$/))
  expect(result.calls).toContainEqual(
    expect.stringMatching(/^dotnet build .*Server\.csproj .*RunAnalyzers=false/),
  )
})

it('shows the output of a failed step', () => {
  const result = createCheckout().run('./run.sh', { ON_BUILD: 'echo error CS1002; exit 1' })

  expect(result.output).toContain('error CS1002\nrun.sh: the server could not be built')
  expect(result.output).not.toContain('Built the server')
  expect(result.code).toBe(1)
})

it('reports that a long step is still running', () => {
  const checkout = createCheckout()
  checkout.write('eng/run-build.sh', 'progress_interval=0.05\n', 'a')
  // The build ends only after the report.
  const build = 'until grep -q "^Still building the server" output; do sleep 0.05; done'

  const result = checkout.run(`timeout 600 bash -c './run.sh >output; cat output'`, { ON_BUILD: build })

  expect(result.output).toMatch(/^Still building the server \(\d+ s\)…$.*^Built the server/ms)
})
