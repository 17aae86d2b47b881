import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'

export const root = resolve(import.meta.dirname, '../../..')
const START_TIMEOUT_MS = 120_000
/** A build configuration, or `published` for the programs that `bench/run.sh` publishes. */
const configuration = process.env.JARVIS_CONFIGURATION ?? 'debug'

/**
 * Debug processes live for seconds and spend most of their CPU time in the JIT compiler, so they optimize only
 * the hottest methods. Release builds, which the benchmarks use, run with the product's own settings.
 */
const runtime: Readonly<Record<string, string>> =
  configuration === 'debug'
    ? {
        DOTNET_TC_CallCountThreshold: '0x400',
        DOTNET_EnableWriteXorExecute: '0',
      }
    : {}

/** Keeps wake packets and model requests on this machine, and ignores a developer's own API key. */
export const loopbackOnly: Readonly<Record<string, string>> = {
  ANTHROPIC_API_KEY: '',
  Jarvis__Agent__Claude__BaseUrl: 'http://127.0.0.1:9',
  Jarvis__Wake__Nodes__0__Address: '127.0.0.1',
}

/** Planning is not under test, and its usual timeout of 10 s depends on how busy the machine is. */
const planTimeout = { Jarvis__Safety__PlanSeconds: '120' }

export const admin = { user: 'admin', password: 'correct horse battery staple' }

/**
 * Server settings for chat tests that do not check memory search. With the embedding model, the first message that is
 * searched by meaning takes about ten seconds of CPU time.
 */
export const withoutEncoder = { Jarvis__Memory__ModelFolder: '' }

function getAssemblyPath(project: string): string {
  const isPublished = configuration === 'published'
  const folder = isPublished ? join('bench', project.toLowerCase()) : join('bin', project, configuration)
  const file = join(root, 'artifacts', folder, `Jarvis.${project}.dll`)
  if (!existsSync(file)) {
    throw new Error(`${file} is missing: ${isPublished ? 'bench/run.sh' : `dotnet build src/${project}`}`)
  }
  return file
}

/** Child processes are killed when the test run ends. */
const running = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of running) {
    child.kill('SIGKILL')
  }
})

export function killOnExit(child: ChildProcess): ChildProcess {
  running.add(child)
  child.once('exit', () => running.delete(child))
  return child
}

export async function withStartTimeout<T>(promise: Promise<T>, name: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => reject(new Error(`${name} took more than ${START_TIMEOUT_MS / 1_000} s`)),
      START_TIMEOUT_MS,
    )
  })
  return Promise.race([promise, timeout]).finally(() => clearTimeout(timer))
}

export async function stopProcess(child: ChildProcess, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) {
    return
  }
  const exited = once(child, 'exit')
  child.kill(signal)
  const timer = setTimeout(() => child.kill('SIGKILL'), 10_000)
  await exited
  clearTimeout(timer)
}

// Below the kernel's ephemeral range, so that no other socket is given the port before a server binds it, or while the
// server restarts. Each Playwright worker has its own block.
const PORTS_PER_WORKER = 500
const firstPort = 26_000 + Number(process.env.TEST_PARALLEL_INDEX ?? 0) * PORTS_PER_WORKER
let portOffset = Math.floor(Math.random() * PORTS_PER_WORKER)

const isFree = (port: number): Promise<boolean> =>
  new Promise((resolvePromise) => {
    const listener = createServer()
    listener.once('error', () => resolvePromise(false))
    listener.listen(port, '127.0.0.1', () => listener.close(() => resolvePromise(true)))
  })

export async function freePort(): Promise<number> {
  for (let attempt = 0; attempt < PORTS_PER_WORKER; attempt++) {
    portOffset = (portOffset + 1) % PORTS_PER_WORKER
    const port = firstPort + portOffset
    if (await isFree(port)) {
      return port
    }
  }
  throw new Error(`No free port among the ${PORTS_PER_WORKER} from ${firstPort}`)
}

interface Ready {
  readonly endpoints: readonly string[]
  readonly fingerprints: Readonly<Record<string, string>>
  readonly caFile: string
  readonly admin: string
  readonly token: string
  /** The token that the commands of `--pveum` created. */
  readonly pveumToken?: string
}

/** The simulator in a child process. */
export class Simulator {
  private readonly child: ChildProcess
  readonly ready: Ready

  private constructor(child: ChildProcess, ready: Ready) {
    this.child = child
    this.ready = ready
  }

  static async start(...args: string[]): Promise<Simulator> {
    const token = `root@pam!screen=${crypto.randomUUID()}`
    // On the real clock, a nightly backup would run in any test that happens to start at its time.
    const flags = [
      '--listen',
      '127.0.0.1:0',
      '--admin-port',
      '0',
      '--skip-scheduled-backups',
      '--token',
      token,
      ...args,
    ]
    const child = spawn('dotnet', [getAssemblyPath('Simulator'), ...flags], {
      env: { ...process.env, ...runtime },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    killOnExit(child)
    const lines = createInterface({ input: child.stdout })
    const ready = once(lines, 'line').then(([line]) => JSON.parse(String(line)) as Ready)
    const exited = once(child, 'exit').then(() =>
      Promise.reject(new Error('the simulator stopped while starting')),
    )
    return new Simulator(child, {
      ...(await withStartTimeout(Promise.race([ready, exited]), 'the simulator')),
      token,
    })
  }

  async injectFault(kind: string, target: string, params: Record<string, string> = {}): Promise<string> {
    const response = await fetch(`${this.ready.admin}/faults`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ kind, target, params }),
    })
    if (!response.ok) {
      throw new Error(`${kind} at ${target}: ${response.status} ${await response.text()}`)
    }
    return String(((await response.json()) as { id: string | number }).id)
  }

  async clearFault(id: string): Promise<void> {
    await fetch(`${this.ready.admin}/faults/${id}`, { method: 'DELETE' })
  }

  /** Reads the simulator’s state without the Jarvis client. */
  async state<T>(): Promise<T> {
    return (await (await fetch(`${this.ready.admin}/state`)).json()) as T
  }

  stop = (): Promise<void> => stopProcess(this.child)
}

export interface ClusterConfig {
  readonly key: string
  readonly name: string
  readonly simulator: Simulator
  readonly token?: string
}

/** The server in a child process, with the built web app. */
export class Server {
  private child: ChildProcess | null = null
  private accessToken: string | null = null

  /** The one-time link that a server without accounts prints. */
  setupLink: string | null = null
  /** The console output so far. */
  output = ''
  readonly url: string
  private readonly folder: string
  private readonly environment: Readonly<Record<string, string>>

  private constructor(url: string, folder: string, environment: Readonly<Record<string, string>>) {
    this.url = url
    this.folder = folder
    this.environment = environment
  }

  /** Starts a server that has no account yet. */
  static startWithoutAccount(): Promise<Server> {
    return Server.start([], {}, false)
  }

  static async start(
    clusters: readonly ClusterConfig[],
    settings: Readonly<Record<string, string>> = {},
    account = true,
  ): Promise<Server> {
    const folder = mkdtempSync(join(tmpdir(), 'jarvis-e2e-'))
    const port = await freePort()
    mkdirSync(join(folder, 'data'))
    writeFileSync(join(folder, 'password'), `${admin.password}\n`, { mode: 0o600 })
    const environment: Record<string, string> = {
      ...(account ? { JARVIS_ADMIN_PASSWORD_FILE: join(folder, 'password') } : {}),
      Jarvis__Server__Port: String(port),
      Jarvis__Data__Folder: join(folder, 'data'),
      Jarvis__Data__KeepDailyBackups: '0',
      Jarvis__Web__Root: join(root, 'web/dist'),
      Jarvis__Memory__ModelFolder: join(root, 'artifacts/models'),
      Jarvis__Demo__SkipScheduledBackups: 'true',
      // The demo as a newly added cluster with every integration. demo.spec.ts covers what a visitor gets.
      Jarvis__Demo__Showcase: 'false',
      Jarvis__Demo__SmartHome: 'true',
      ...settings,
    }
    for (const [i, { key, name, simulator, token }] of clusters.entries()) {
      const prefix = `Jarvis__Clusters__${i}__`
      writeFileSync(join(folder, `token-${i}`), token ?? simulator.ready.token, { mode: 0o600 })
      environment[`${prefix}Key`] = key
      environment[`${prefix}Name`] = name
      environment[`${prefix}TokenFile`] = join(folder, `token-${i}`)
      for (const [n, endpoint] of simulator.ready.endpoints.entries()) {
        environment[`${prefix}Endpoints__${n}`] = endpoint
      }
      for (const [n, fingerprint] of Object.values(simulator.ready.fingerprints).entries()) {
        environment[`${prefix}Fingerprints__${n}`] = fingerprint
      }
    }
    const server = new Server(`http://127.0.0.1:${port}`, folder, environment)
    await server.run()
    return server
  }

  async run(): Promise<void> {
    const child = spawn('dotnet', [getAssemblyPath('Server')], {
      cwd: this.folder,
      env: { ...process.env, ...runtime, ...loopbackOnly, ...planTimeout, ...this.environment },
      stdio: ['ignore', 'pipe', process.env.JARVIS_E2E_LOG ? 'inherit' : 'ignore'],
    })
    this.child = killOnExit(child)
    createInterface({ input: child.stdout }).on('line', (line) => {
      if (process.env.JARVIS_E2E_LOG) {
        process.stdout.write(`${line}\n`)
      }
      this.output += `${line}\n`
      this.setupLink = /https?:\/\/\S+\/setup#\S+/.exec(line)?.[0] ?? this.setupLink
    })
    await withStartTimeout(this.waitUntilLive(child), 'the server')
  }

  private async waitUntilLive(child: ChildProcess): Promise<void> {
    for (;;) {
      if (child.exitCode !== null || child.signalCode !== null) {
        throw new Error(`the server stopped while starting (${child.exitCode ?? child.signalCode})`)
      }
      try {
        if ((await fetch(`${this.url}/api/health/live`)).ok) {
          return
        }
      } catch {
        await new Promise((retry) => setTimeout(retry, 100))
      }
    }
  }

  async kill(): Promise<void> {
    if (this.child) {
      await stopProcess(this.child, 'SIGKILL')
    }
  }

  /** Corrupts the database and restarts the server. */
  async corruptDatabase(): Promise<void> {
    await this.kill()
    for (const suffix of ['-wal', '-shm']) {
      rmSync(join(this.folder, `data/jarvis.db${suffix}`), { force: true })
    }
    writeFileSync(join(this.folder, 'data/jarvis.db'), 'no database '.repeat(1_000))
    await this.run()
  }

  async stop(): Promise<void> {
    if (this.child) {
      await stopProcess(this.child)
    }
    rmSync(this.folder, { recursive: true, force: true })
  }

  /** Sends a GET request, or a POST request if there is a body. */
  api<T>(path: string, body?: unknown): Promise<T> {
    return this.request(body === undefined ? 'GET' : 'POST', path, body)
  }

  /** Sends a request as the administrator. The session is reused, because each sign-in hashes the password. */
  async request<T>(method: string, path: string, body?: unknown): Promise<T> {
    const send = async () => {
      this.accessToken ??= await this.signIn()
      return fetch(this.url + path, {
        method,
        headers: { authorization: `Bearer ${this.accessToken}`, 'content-type': 'application/json' },
        body: body === undefined ? null : JSON.stringify(body),
      })
    }
    let response = await send()
    if (response.status === 401) {
      this.accessToken = null
      response = await send()
    }
    const text = await response.text()
    if (!response.ok) {
      throw new Error(`${method} ${path}: ${response.status} ${text}`)
    }
    return (text === '' ? null : JSON.parse(text)) as T
  }

  private async signIn(): Promise<string> {
    const response = await fetch(`${this.url}/api/auth/login`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(admin),
    })
    if (!response.ok) {
      throw new Error(`Cannot sign in as ${admin.user}: ${response.status} ${await response.text()}`)
    }
    return ((await response.json()) as { accessToken: string }).accessToken
  }
}
