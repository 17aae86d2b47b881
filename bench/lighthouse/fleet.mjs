// Runs the browser benchmark with 5,000 guests and collects its figures.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { root } from './stack.mjs'

const everyTest = (suite) => [...(suite.specs ?? []).flatMap(({ tests }) => tests), ...(suite.suites ?? []).flatMap(everyTest)]

export function measureFleet() {
  const { stdout, status } = spawnSync('npx', ['playwright', 'test', '--config=bench', 'fleet.spec.ts', '--reporter=json'], {
    cwd: join(root, 'web'),
    encoding: 'utf8',
    maxBuffer: 64 * 2 ** 20,
    env: { ...process.env, JARVIS_CONFIGURATION: 'published' },
  })
  const rows = JSON.parse(stdout)
    .suites.flatMap(everyTest)
    .flatMap(({ results }) => results.at(-1)?.annotations ?? [])
    .filter(({ type }) => type === 'figure')
    .map(({ description }) => description.split('\t'))
  for (const row of rows) console.log(`  ${row.join('  ')}`)
  if (status !== 0) console.error('The 5,000-guest browser benchmark failed. For details, run: bench/run.sh --only browser')
  return { rows, failed: status !== 0 }
}
