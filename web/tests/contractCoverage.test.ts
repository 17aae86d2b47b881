import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import notCovered from './cluster/not-covered.json'

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8')

it('every tool is either called by the contract suite or listed with the reason why not', () => {
  const tools = [...read('../../docs/reference/tools.md').matchAll(/^\| `(\w+)` \|/gm)].map(
    ([, name]) => name,
  )
  const files = readdirSync(join(import.meta.dirname, 'cluster')).filter((file) =>
    file.endsWith('.contract.ts'),
  )
  const source = [...files, 'support/guest.ts'].map((file) => read(`cluster/${file}`)).join('\n')

  const uncalled = tools.filter((tool) => !source.includes(`'${tool}'`))

  expect(uncalled.sort()).toEqual(Object.values(notCovered).flat().sort())
})
