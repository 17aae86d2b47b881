import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from './stack.ts'

// Has characters that must be escaped in the ticket's URL.
const PASSWORD = 'A&B+C%1#'

/** Debian's TigerVNC on loopback, with a password. Its screen is an xterm that saves each typed line. */
export class VncServer {
  private readonly folder = mkdtempSync(join(tmpdir(), 'jarvis-vnc-'))
  private readonly processes: ChildProcess[] = []
  private readonly port: number

  private constructor(port: number) {
    this.port = port
  }

  static async start(): Promise<VncServer> {
    const server = new VncServer(await freePort())
    try {
      await server.launch()
    } catch (error) {
      await server.stop()
      throw error
    }
    return server
  }

  /** The simulator's flags that put this server behind vncproxy. */
  get simulatorFlags(): string[] {
    return ['--vnc-server', `127.0.0.1:${this.port}`, '--vnc-password', PASSWORD]
  }

  /** The lines that the xterm has received, or null until it has started. */
  readTypedText(): string | null {
    const file = join(this.folder, 'typed')
    return existsSync(file) ? readFileSync(file, 'utf8') : null
  }

  async stop(): Promise<void> {
    for (const child of this.processes.toReversed()) {
      if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) {
        const exited = once(child, 'exit')
        child.kill()
        await exited
      }
    }
    rmSync(this.folder, { recursive: true, force: true })
  }

  private async launch(): Promise<void> {
    const passwordFile = join(this.folder, 'password')
    writeFileSync(passwordFile, execFileSync('tigervncpasswd', ['-f'], { input: `${PASSWORD}\n` }), {
      mode: 0o600,
    })

    // With -displayfd, the X server picks a free display and prints its number once it accepts clients.
    const display = ['-displayfd', '1', '-geometry', '800x600', '-depth', '24', '-nolisten', 'tcp']
    const vnc = ['-interface', '127.0.0.1', '-rfbport', String(this.port), '-SecurityTypes', 'VncAuth']
    const xServer = spawn('Xtigervnc', [...display, ...vnc, '-PasswordFile', passwordFile], {
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    this.track(xServer)
    const displayNumber = await new Promise<string>((resolve, reject) => {
      xServer.stdout.once('data', (data: Buffer) => resolve(data.toString().trim()))
      xServer.once('error', reject)
      xServer.once('exit', (code) => reject(new Error(`Xtigervnc exited with code ${code}`)))
    })

    // Without a window manager, keys go to the window under the pointer, so the xterm covers the screen.
    const xterm = spawn('xterm', ['-geometry', '140x50+0+0', '-e', 'sh', '-c', 'cat > typed'], {
      cwd: this.folder,
      env: { ...process.env, DISPLAY: `:${displayNumber}` },
      stdio: 'ignore',
    })
    this.track(xterm)
    await once(xterm, 'spawn')
  }

  private track(child: ChildProcess): void {
    this.processes.push(child)
    process.once('exit', () => child.kill())
  }
}
