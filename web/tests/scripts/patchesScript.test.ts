import { expect, it } from 'vitest'
import { Checkout } from './checkout.ts'

/** The gate's "assembly" is a copy of its only source file. */
const DOTNET = `
case $1 in
  build) cp src/Gate/Safety/Gate.cs artifacts/patches/bin/Safety.Tests/debug/Jarvis.Safety.dll ;;
  msbuild) echo '{"Properties":{"RoslynTargetsPath":"/sdk"},"Items":{"CscCommandLineArgs":[{"Identity":"/target:library"}]}}' ;;
  *)
    echo "compile $(head -1 Gate.cs)" >>"$CALLS"
    if grep -q invalid Gate.cs; then echo "Gate.cs(1,1): error CS1002"; exit 1; fi
    cp Gate.cs "$(printf '%s\\n' "$@" | sed -n 's|^/out:||p')"
    ;;
esac`

const GATE_TESTS = `
grep -q broken "$(dirname "$0")/Jarvis.Safety.dll" || exit 0
echo "Jarvis.Safety.Tests.GateTests.Refuses [FAIL]"
exit 1`

/** Each patch replaces the gate's first line with its own name. */
function createCheckout(...patches: string[]): Checkout {
  const checkout = new Checkout('tests/patches.sh', 'eng/test/gate-build.sh')
  checkout.writeProgram('bin/dotnet', DOTNET)
  checkout.writeProgram('artifacts/patches/bin/Safety.Tests/debug/Jarvis.Safety.Tests', GATE_TESTS)
  checkout.write('src/Gate/Safety/Gate.cs', 'check\nend\n')
  for (const name of patches) {
    const diff = `--- a/src/Gate/Safety/Gate.cs\n+++ b/src/Gate/Safety/Gate.cs\n@@ -1,2 +1,2 @@\n-check\n+${name}\n end\n`
    checkout.write(
      `tests/Safety.Tests/Patches/${name}.patch`,
      `Removes a check. Caught by GateTests.\n\n${diff}`,
    )
  }
  return checkout
}

it('fails for a patch that is not caught or does not build', () => {
  const result = createCheckout('broken', 'harmless', 'invalid').run('tests/patches.sh')

  expect(result.output).toMatch(/^caught +broken: GateTests\.Refuses$/m)
  expect(result.output).toMatch(/^NOT CAUGHT harmless: /m)
  expect(result.output).toMatch(/^unbuilt +invalid: Gate\.cs\(1,1\): error CS1002$/m)
  expect(result).toMatchObject({ code: 1, lastLine: '1 caught, 2 not caught' })
})

it('compiles a patched gate again only after the gate has changed', () => {
  const checkout = createCheckout('broken')
  const compiled = { code: 0, calls: ['compile check', 'compile broken'] }
  expect(checkout.run('tests/patches.sh')).toMatchObject(compiled)
  expect(checkout.run('tests/patches.sh')).toMatchObject({ calls: [], lastLine: '1 caught, 0 not caught' })

  checkout.write('src/Gate/Safety/Gate.cs', 'more\n', 'a')

  expect(checkout.run('tests/patches.sh')).toMatchObject(compiled)
})

it('puts each patch in exactly one shard', () => {
  const checkout = createCheckout('broken-a', 'broken-b', 'broken-c')
  const listCaught = (shard: string) =>
    checkout.run(`tests/patches.sh --shard ${shard}`).output.match(/broken-\w/g)

  expect(listCaught('1/2')).toEqual(['broken-a', 'broken-c'])
  expect(listCaught('2/2')).toEqual(['broken-b'])
  expect(checkout.run('tests/patches.sh --shard 3/2').output).toContain('--shard must be N/COUNT')
  expect(checkout.run('tests/patches.sh --shard 4/4').output).toContain(
    'contains none of the selected patches',
  )
})
