import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import react from '@vitejs/plugin-react'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { appIcons } from './scripts/appIcons.ts'

const server = process.env.JARVIS_SERVER ?? 'http://127.0.0.1:5080'

// The About page shows the product version.
const product = readFileSync(join(import.meta.dirname, '../Directory.Build.props'), 'utf8')
process.env.VITE_VERSION = /<Version>([^<]+)</.exec(product)?.[1] ?? 'unknown'

/**
 * Writes the precompressed files that the server sends. This is most of the build time, so run.sh and test.sh set `PRECOMPRESS=no`.
 */
function precompress(): Plugin {
  let folder = ''
  return {
    name: 'precompress',
    apply: (_, { command }) => command === 'build' && process.env.PRECOMPRESS !== 'no',
    configResolved: (config) => {
      folder = join(config.root, config.build.outDir)
    },
    writeBundle: () => {
      for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
        if (!/\.(?:js|css|html|svg|webmanifest)$/.test(name)) {
          continue
        }
        const content = readFileSync(join(folder, name))
        writeFileSync(join(folder, `${name}.gz`), gzipSync(content, { level: 9 }))
        writeFileSync(join(folder, `${name}.br`), brotliCompressSync(content))
      }
    },
  }
}

/** Writes the list of hashed assets into the service worker. */
function listServiceWorkerAssets(): Plugin {
  let worker = ''
  return {
    name: 'list-service-worker-assets',
    apply: 'build',
    configResolved: (config) => {
      worker = join(config.root, config.build.outDir, 'sw.js')
    },
    writeBundle: (_, bundle) => {
      const assets = Object.keys(bundle).filter((name) => name.startsWith('assets/'))
      const list = JSON.stringify(assets.sort().map((name) => `/${name}`))
      writeFileSync(
        worker,
        readFileSync(worker, 'utf8').replace('const ASSETS = []', `const ASSETS = ${list}`),
      )
    },
  }
}

/** The first load consists of these chunks, each with its static imports. `app` includes the overview. */
const groups = [
  { name: 'startup', priority: 4, test: /\/src\/app\/startup\.ts$/ },
  { name: 'react', priority: 3, test: /\/node_modules\/react-dom\// },
  { name: 'app', priority: 2, test: /\/src\/app\/mount\.tsx$/ },
  { name: 'hubs', priority: 1, test: /\/src\/app\/subscriptions\.ts$/ },
]

/**
 * Preloads the chunks in parallel with the entry script. `look.js` adds the links in a task of its own,
 * because links in the head would lengthen the task that parses the page.
 */
const preloadChunks: Plugin = {
  name: 'preload-chunks',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle = {} }) => {
      const files = ['react', 'app', 'hubs'].map((name) => {
        const chunk = Object.values(bundle).find((file) => file.type === 'chunk' && file.name === name)
        if (!chunk) {
          throw new Error(`The build has no chunk named ${name}`)
        }
        return `/${chunk.fileName}`
      })
      return html.replace('src="/look.js"', `$& data-preload="${files.join(' ')}"`)
    },
  },
}

/** Tests that need native modules or Node's own globals, which a VM context lacks. */
const nodeTests = ['tests/bundle.test.ts', 'src/lib/async/taskQueue.test.ts']

export default defineConfig({
  plugins: [react(), appIcons, listServiceWorkerAssets(), precompress(), preloadChunks],
  build: {
    // noVNC uses top-level await, which needs ES2022 or later.
    target: 'es2023',
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    rolldownOptions: {
      // This warning depends on how busy the machine is, not on the sources.
      checks: { bundlerTimings: false },
      output: { codeSplitting: { groups } },
    },
  },
  server: {
    proxy: {
      '/api': { target: server },
      '/hubs': { target: server, ws: true },
    },
  },
  test: {
    maxWorkers: '100%',
    // These timeouts only catch hangs.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    setupFiles: ['tests/support/setup.ts'],
    projects: [
      {
        extends: true,
        test: {
          name: 'dom',
          include: ['src/**/*.test.{ts,tsx}', 'tests/*.test.{ts,tsx}'],
          exclude: nodeTests,
          environment: 'happy-dom',
          // Isolates each file in a VM context. A process per file spends most of its time loading happy-dom.
          pool: 'vmThreads',
        },
      },
      { extends: true, test: { name: 'node', include: nodeTests } },
      // Each test starts hundreds of short processes, which takes long on a busy machine.
      {
        extends: true,
        test: { name: 'scripts', include: ['tests/scripts/*.test.ts'], testTimeout: 600_000 },
      },
    ],
  },
})
