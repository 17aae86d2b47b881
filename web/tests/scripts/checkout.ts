import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { onTestFinished } from 'vitest'

const repository = resolve(import.meta.dirname, '../../..')

export interface ScriptResult {
  readonly code: number | null
  /** Standard output, then standard error. */
  readonly output: string
  readonly lastLine: string
  /** The lines that the stand-in programs appended to `$CALLS`. */
  readonly calls: readonly string[]
}

/** A temporary Git repository with copies of the project's scripts. Programs in its folder `bin` come first on the PATH. */
export class Checkout {
  readonly root = mkdtempSync(join(tmpdir(), 'jarvis-scripts-'))

  constructor(...copiedPaths: string[]) {
    onTestFinished(() => rmSync(this.root, { recursive: true, force: true }))
    for (const path of copiedPaths) {
      cpSync(join(repository, path), join(this.root, path), { recursive: true })
    }
    this.write('.gitignore', 'artifacts/\n/calls\n')
    this.git('init', '--quiet')
  }

  write(path: string, text: string, flag = 'w'): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true })
    writeFileSync(join(this.root, path), text, { flag, mode: 0o755 })
  }

  writeProgram(path: string, script: string): void {
    this.write(path, `#!/usr/bin/env bash\n${script}\n`)
  }

  remove(path: string): void {
    rmSync(join(this.root, path), { recursive: true, force: true })
  }

  commit(): void {
    this.git('add', '--all')
    this.git('-c', 'user.name=Test', '-c', 'user.email=test@example.com', 'commit', '-qm', 'Change')
  }

  git(...args: string[]): string {
    return execFileSync('git', args, { cwd: this.root, env: this.environment(), encoding: 'utf8' }).trim()
  }

  /** `$SCRIPT_PID` is the process ID of the script. */
  run(command: string, variables: Record<string, string> = {}): ScriptResult {
    const callsFile = join(this.root, 'calls')
    rmSync(callsFile, { force: true })
    const { status, stdout, stderr } = spawnSync('bash', ['-c', `export SCRIPT_PID=$$; exec ${command}`], {
      cwd: this.root,
      env: { ...this.environment(), CALLS: callsFile, ...variables },
      encoding: 'utf8',
    })
    return {
      code: status,
      output: stdout + stderr,
      lastLine: stdout.trimEnd().split('\n').at(-1) ?? '',
      calls: existsSync(callsFile) ? readFileSync(callsFile, 'utf8').trimEnd().split('\n') : [],
    }
  }

  private environment(): NodeJS.ProcessEnv {
    return {
      PATH: `${join(this.root, 'bin')}:${process.env.PATH}`,
      HOME: join(this.root, 'artifacts/home'),
      ROOT: this.root,
      GIT_CONFIG_NOSYSTEM: '1',
    }
  }
}
