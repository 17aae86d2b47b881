import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { freePort, killOnExit, loopbackOnly, root, stopProcess, withStartTimeout } from '../support/stack.ts'

const run = promisify(execFile)

/** A Jarvis that has no account yet. */
export interface NewServer {
  readonly setupLink: string
  stop(): Promise<void>
}

/** Skips the stage `web`: test.sh has built the dashboard, and other tests are serving it. */
async function buildPackage(): Promise<string> {
  const arch = process.arch === 'arm64' ? 'arm64' : 'amd64'
  // A release's compression takes minutes.
  const env = { ...process.env, DEB_COMPRESSION: '0' }
  await run(join(root, 'packaging/dist.sh'), [`publish-${arch}`, `deb-${arch}`], { env }).catch((error) => {
    throw new Error(`Cannot build the package:\n${error.stdout}\n${error.stderr}`)
  })
  const version = /<Version>([^<]+)</.exec(readFileSync(join(root, 'Directory.Build.props'), 'utf8'))?.[1]
  return join(root, `artifacts/dist/jarvis_${version}_${arch}.deb`)
}

/** Unpacks the Debian package and starts its program with its settings, apart from the port and the data folder. */
export async function startPackagedServer(): Promise<NewServer> {
  const deb = process.env.JOURNEY_DEB ?? (await buildPackage())
  const folder = mkdtempSync(join(tmpdir(), 'jarvis-package-'))
  await run('dpkg-deb', ['--extract', deb, folder])
  const config = join(folder, 'usr/share/jarvis/jarvis.json')
  const args = [
    'serve',
    '--config',
    config,
    '--port',
    String(await freePort()),
    '--data',
    join(folder, 'data'),
  ]
  // Without a PATH, so that the program cannot depend on this machine's .NET.
  const child = spawn(join(folder, 'usr/bin/jarvis'), args, {
    cwd: folder,
    env: { ...loopbackOnly, HOME: folder },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  killOnExit(child)
  const printed = new Promise<URL>((resolve) =>
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (line.includes('/setup#')) {
        resolve(new URL(line.trim()))
      }
    }),
  )
  const exited = once(child, 'exit').then(([code]) =>
    Promise.reject(new Error(`the package's server stopped (${code})`)),
  )
  const link = await withStartTimeout(Promise.race([printed, exited]), "the package's server")
  link.hostname = '127.0.0.1'
  return {
    setupLink: link.href,
    stop: async () => {
      await stopProcess(child)
      rmSync(folder, { recursive: true, force: true })
    },
  }
}
