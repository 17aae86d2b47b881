// @vitest-environment node
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'

const script = resolve(import.meta.dirname, '../../../eng/test/sampling-tests.mjs')

it('selects the users of a sampling method, and not those of its return type', () => {
  const folder = mkdtempSync(join(tmpdir(), 'sampling-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = {
    Sampling: 'IEnumerable<T> TakeSample<T>(this IEnumerable<T> inputs) => Take("JARVIS_LONG");',
    SampledTests: 'void Test() => Inputs.TakeSample();',
    OtherTests: 'IEnumerable<int> Inputs => [];',
  }
  for (const [name, member] of Object.entries(files)) {
    writeFileSync(join(folder, `${name}.cs`), `internal class ${name}\n{\n    ${member}\n}\n`)
  }

  const selected = execFileSync(process.execPath, [script, 'classes', folder], {
    input: 'Tests.SampledTests\nTests.OtherTests\n',
    encoding: 'utf8',
  })

  expect(selected).toBe('Tests.SampledTests\n')
})
