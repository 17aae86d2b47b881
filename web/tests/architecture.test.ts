import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path/posix'
import { expect, it } from 'vitest'
import { pages } from '../src/app/routing/pages.ts'

const SOURCE_ROOT = join(import.meta.dirname, '../src')

/** Reads from disk, because Vitest replaces style sheets with empty modules. */
function readSources(pattern: RegExp): (readonly [file: string, text: string])[] {
  return readdirSync(SOURCE_ROOT, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file) && !/\.gen\.ts$|\.test\.tsx?$/.test(file))
    .map((file) => [file, readFileSync(join(SOURCE_ROOT, file), 'utf8')])
}

const sources = readSources(/\.tsx?$/)

/** The folders that each folder may import besides itself. Biome's `noImportCycles` rule forbids cycles. */
const ALLOWED_IMPORTS: Readonly<Record<string, readonly string[]>> = {
  'main.tsx': ['app'],
  app: ['features', 'components', 'hooks', 'lib', 'contract', 'theme'],
  features: ['components', 'hooks', 'lib', 'contract'],
  components: ['hooks', 'lib', 'contract'],
  hooks: ['lib'],
  lib: ['contract'],
  contract: [],
}

/** A feature imports only features that are listed before it. Code that combines many features belongs in `app`. */
const FEATURE_LAYERS = {
  core: ['appearance', 'auth', 'events', 'clusters', 'safety', 'actions'],
  settings: [
    'notifications',
    'messenger',
    'accounts',
    'api-keys',
    'oauth',
    'memory',
    'models',
    'recovery-key',
    'ssh',
    'watchers',
    'web-search',
  ],
  panels: [
    'activity',
    'changes',
    'console',
    'custom-runbooks',
    'dependencies',
    'history',
    'service-checks',
    'terminal',
    'tools',
    'ups',
  ],
  assistant: ['cameras', 'home', 'voice', 'chat', 'manual', 'spending'],
  operations: ['problems', 'approvals', 'automation', 'jobs', 'backups', 'report'],
  resources: [
    'storage',
    'ha',
    'guests',
    'nodes',
    'capacity',
    'files',
    'updates',
    'apps',
    'power',
    'demo',
    'overview',
    'wall',
  ],
}
const features = Object.values(FEATURE_LAYERS).flat()

/** Every relative import, including type-only, dynamic and style sheet imports. */
const imports = sources.flatMap(([file, text]) =>
  [...text.matchAll(/(?:from|import)\s*\(?\s*'(\.[^']+)'/g)].map(([, specifier = '']) => ({
    file,
    target: join(dirname(file), specifier),
  })),
)

const formatImport = ({ file, target }: (typeof imports)[number]) => `${file} -> ${target}`

const getFeatureRank = (file: string) => features.indexOf(file.split('/')[1] ?? '')

const getFolder = (file: string) => file.split('/')[0] ?? ''

const findFiles = (pattern: RegExp, allowedFiles?: RegExp) =>
  sources.filter(([file, text]) => pattern.test(text) && !allowedFiles?.test(file)).map(([file]) => file)

it('imports only from lower layers', () => {
  expect(sources.length).toBeGreaterThan(100)
  const violations = imports.filter(({ file, target }) => {
    const allowed = [getFolder(file), ...(ALLOWED_IMPORTS[getFolder(file)] ?? [])]
    return !allowed.includes(getFolder(target))
  })
  expect(violations.map(formatImport)).toEqual([])
})

it('lists each feature in one layer', () => {
  expect(features.toSorted()).toEqual(readdirSync(join(SOURCE_ROOT, 'features')).toSorted())
})

it('imports only features that are listed earlier', () => {
  const featureImports = imports.filter(
    ({ file, target }) => getFolder(file) === 'features' && getFolder(target) === 'features',
  )
  expect(featureImports.length).toBeGreaterThan(100)
  const violations = featureImports.filter(
    ({ file, target }) => getFeatureRank(target) > getFeatureRank(file),
  )
  expect(violations.map(formatImport)).toEqual([])
})

it('gives each page a unique ID and unique paths', () => {
  const paths = pages.flatMap((page) => page.paths)
  expect(new Set(pages.map(({ id }) => id)).size).toBe(pages.length)
  expect(new Set(paths).size).toBe(paths.length)
})

it.each([
  ['calls fetch only in the HTTP client', /\bfetch\(/, /^lib\/api\/http\.ts$/],
  [
    'opens sockets only in the hub client and the console',
    /HubConnectionBuilder|new WebSocket/,
    /^lib\/api\/realtime\.ts$|^features\/console\//,
  ],
  ['keeps timers out of components', /\b(?:setInterval|setTimeout|requestAnimationFrame)\(/, /\.ts$/],
  ['uses no API that iOS lacks before 17.4', /AbortSignal\.any|checkVisibility|withResolvers/, undefined],
  ['never sets raw HTML', /dangerouslySetInnerHTML|innerHTML/, undefined],
  ['defines colors only in the theme', /['"`]#[0-9a-f]{3,8}['"`]|\brgba?\(/i, undefined],
  ['declares API types only in the contract', /interface \w*(?:View|Delta)\b/, /^contract\//],
])('the web app %s', (_, pattern, allowedFiles) => {
  expect(findFiles(pattern, allowedFiles)).toEqual([])
})

it('defines each CSS class in one style sheet, because all sheets are global', () => {
  const sheets = readSources(/\.css$/)
  expect(sheets.length).toBeGreaterThan(20)
  const definedIn = new Map<string, string>()
  const duplicates: string[] = []
  for (const [file, text] of sheets) {
    for (const [, name = ''] of text.matchAll(/^\.([\w-]+) \{/gm)) {
      const previous = definedIn.get(name)
      if (previous !== undefined && previous !== file) {
        duplicates.push(`.${name}: ${previous} and ${file}`)
      }
      definedIn.set(name, file)
    }
  }
  expect(duplicates).toEqual([])
})
