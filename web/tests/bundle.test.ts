// @vitest-environment node
import { resolve } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build, createLogger, type Rollup } from 'vite'
import { beforeAll, expect, it, vi } from 'vitest'

/** The `page-gzip` bound in bench/bounds.tsv. */
const MAX_FIRST_LOAD_BYTES = 300_000
/** Vite's default `chunkSizeWarningLimit`. */
const MAX_CHUNK_BYTES = 500_000
const files = new Map<string, Rollup.OutputChunk | Rollup.OutputAsset>()
const warnings: string[] = []

beforeAll(async () => {
  // Vitest sets NODE_ENV to `test`, which would bundle the larger development builds of the libraries.
  vi.stubEnv('NODE_ENV', 'production')
  const root = resolve(import.meta.dirname, '..')
  const warn = (message: string) => warnings.push(message)
  const built = await build({
    root,
    mode: 'production',
    logLevel: 'warn',
    customLogger: { ...createLogger('silent'), warn, warnOnce: warn },
    build: { write: false },
  })
  for (const file of (built as Rollup.RollupOutput).output) {
    files.set(file.fileName, file)
  }
}, 60_000)

const content = (name: string): string => {
  const file = files.get(name)
  if (!file) {
    throw new Error(`${name} was not built`)
  }
  return file.type === 'chunk' ? file.code : String(file.source)
}

/** index.html, the files that it references and their static imports. */
function firstLoad(): Set<string> {
  const found = new Set(['index.html'])
  for (const [, name] of content('index.html').matchAll(/\/(assets\/[^"\s]+)/g)) {
    found.add(name ?? '')
  }
  for (const name of found) {
    const file = files.get(name)
    if (file?.type === 'chunk') {
      for (const dependency of [...file.imports, ...(file.viteMetadata?.importedCss ?? [])]) {
        found.add(dependency)
      }
    }
  }
  return found
}

it('builds without warnings', () => {
  expect(warnings).toEqual([])
})

// Vite reports this only in a build that writes its files.
it('has no chunk that is large enough for a warning', () => {
  const scripts = [...files.keys()].filter((name) => name.endsWith('.js'))
  expect(scripts.filter((name) => Buffer.byteLength(content(name)) > MAX_CHUNK_BYTES)).toEqual([])
})

it('keeps the first load within its limit, without fonts', () => {
  const bytes = [...firstLoad()].reduce((sum, name) => sum + gzipSync(content(name)).length, 0)
  expect(bytes).toBeGreaterThan(100_000)
  expect(bytes).toBeLessThanOrEqual(MAX_FIRST_LOAD_BYTES)
})

const modulesOf = (name: string): readonly string[] => {
  const file = files.get(name)
  return file?.type === 'chunk' ? file.moduleIds : []
}

it('measures the production build of React', () => {
  const modules = [...firstLoad()].flatMap(modulesOf).join('\n')
  expect(modules).toMatch(/react-dom-client\.production/)
  expect(modules).not.toMatch(/\.development\./)
})

it('includes the overview and the hub clients in the first load, in few files', () => {
  const names = [...firstLoad()]
  const modules = names.flatMap(modulesOf).join('\n')
  expect(modules).toMatch(/\/src\/features\/overview\/OverviewPage\.tsx$/m)
  expect(modules).toMatch(/\/src\/features\/clusters\/live\.ts$/m)
  expect(modules).not.toMatch(/node_modules\/(?:@novnc|@xterm|uplot|react-markdown|@tanstack\/table-core)\//)
  expect(modules).not.toMatch(/virtual:app-icons/)
  expect(names.length).toBeLessThan(10)
})

it('requests the session before React and SignalR have loaded', () => {
  const entry = /<script type="module"[^>]* src="\/([^"]+)"/.exec(content('index.html'))?.[1] ?? ''
  const needed = new Set([entry])
  for (const name of needed) {
    const file = files.get(name)
    if (file?.type === 'chunk') {
      for (const dependency of file.imports) {
        needed.add(dependency)
      }
    }
  }
  const modules = [...needed].flatMap(modulesOf).join('\n')
  expect(modules).toMatch(/\/src\/features\/auth\/session\.ts$/m)
  expect(modules).not.toMatch(/react-dom|signalr|msgpack/)
})

it('has no inline script, style or event handler in index.html', () => {
  const html = content('index.html')
  expect(html).not.toMatch(/<script(?![^>]*\ssrc=)/)
  expect(html).not.toMatch(/<style|\sstyle=|\son\w+=/)
})

it('loads nothing from another origin', () => {
  expect(content('index.html')).not.toMatch(/(?:src|href)="(?:https?:)?\/\//)
  for (const name of files.keys()) {
    if (name.endsWith('.css')) {
      expect(content(name)).not.toMatch(/url\(["']?(?:https?:)?\/\//)
    }
  }
})

it('ships fonts only as WOFF2', () => {
  const fonts = [...files.keys()].filter((name) => /\.(?:woff2?|ttf|otf|eot)$/.test(name))
  expect(fonts.length).toBeGreaterThan(2)
  expect(fonts.filter((name) => !name.endsWith('.woff2'))).toEqual([])
})
