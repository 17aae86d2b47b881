import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from './stack.ts'

const root = resolve(import.meta.dirname, '../../..')
/** Includes a clean build, which shares the CPU with the other browser tests. */
const START_TIMEOUT_MS = 1_500_000
const STOP_TIMEOUT_MS = 60_000

/** Removes Jarvis settings, and disables the build servers that would outlive the test. */
function environment(): NodeJS.ProcessEnv {
  const variables = Object.entries(process.env).filter(([name]) => !/^jarvis_/i.test(name))
  return { ...Object.fromEntries(variables), MSBUILDDISABLENODEREUSE: '1', UseSharedCompilation: 'false' }
}

/** A fresh clone of the committed state, in a temporary folder. */
export class Clone {
  private readonly folder = mkdtempSync(join(tmpdir(), 'jarvis-newcomer-'))
  private readonly running = new Set<RunningApp>()

  constructor() {
    process.once('exit', () => this.remove())
    execFileSync('git', ['clone', '--quiet', root, this.at('jarvis')], { timeout: 60_000, stdio: 'inherit' })
  }

  private readonly at = (name: string) => join(this.folder, name)

  /** Runs `./run.sh` and waits until it prints the URL. */
  async run(data: string, ...args: string[]): Promise<RunningApp> {
    const port = await freePort()
    const child = spawn('./run.sh', ['--port', String(port), '--data', this.at(data), ...args], {
      cwd: this.at('jarvis'),
      env: environment(),
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    const started = new RunningApp(child)
    this.running.add(started)
    await started.waitForOutput(/Jarvis is ready at (\S+)/)
    return started
  }

  /** Also runs on exit, so it must be synchronous. */
  remove(): void {
    for (const app of this.running) {
      app.kill()
    }
    rmSync(this.folder, { recursive: true, force: true })
  }
}

/** Jarvis, started by `run.sh`. */
export class RunningApp {
  private readonly child: ChildProcess
  private readonly exited: Promise<unknown>
  private text = ''
  private readonly outputEvents = new EventEmitter()

  constructor(child: ChildProcess) {
    this.child = child
    this.exited = once(child, 'exit').then(() => this.outputEvents.emit('more'))
    for (const stream of [child.stdout, child.stderr]) {
      if (stream) {
        createInterface({ input: stream }).on('line', (line) => {
          this.text += `${line}\n`
          this.outputEvents.emit('more')
        })
      }
    }
  }

  /** Waits for output that matches the pattern, and returns its first group. */
  async waitForOutput(pattern: RegExp): Promise<string> {
    const timeout = AbortSignal.timeout(START_TIMEOUT_MS)
    for (;;) {
      const found = pattern.exec(this.text)?.[1]
      if (found !== undefined) {
        return found
      }
      if (this.child.exitCode !== null || timeout.aborted) {
        throw new Error(
          `${pattern} was not printed before ${timeout.aborted ? 'the timeout' : 'the process exited'}:\n${this.text}`,
        )
      }
      await once(this.outputEvents, 'more', { signal: timeout }).catch(() => {})
    }
  }

  /** Stops the app gracefully and returns its exit code. */
  async stop(): Promise<number | null> {
    if (this.child.exitCode === null) {
      this.child.kill('SIGTERM')
      const timer = setTimeout(() => this.kill(), STOP_TIMEOUT_MS)
      await this.exited
      clearTimeout(timer)
    }
    return this.child.exitCode
  }

  /** Kills the script and its child processes. */
  kill(): void {
    try {
      if (this.child.pid !== undefined) {
        process.kill(-this.child.pid, 'SIGKILL')
      }
    } catch {
      // The process has already exited.
    }
  }
}
