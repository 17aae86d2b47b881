import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { createNodeFolder } from './nodeFolder.ts'
import { freePort, type Server } from './stack.ts'

/** An OpenSSH server on loopback that accepts the user who runs the tests. */
export class Sshd {
  private readonly child: ChildProcess
  private readonly folder: string
  private readonly port: number

  private constructor(child: ChildProcess, folder: string, port: number) {
    this.child = child
    this.folder = folder
    this.port = port
  }

  static async start(): Promise<Sshd> {
    const folder = createNodeFolder('jarvis-sshd-')
    const port = await freePort()
    for (const name of ['host', 'user']) {
      execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, name)])
    }
    copyFileSync(join(folder, 'user.pub'), join(folder, 'authorized'))
    writeFileSync(join(folder, '.bashrc'), "PS1='ready> '\n")
    const lines = [
      `Port ${port}`,
      'ListenAddress 127.0.0.1',
      `HostKey ${folder}/host`,
      `AuthorizedKeysFile ${folder}/authorized`,
      'PidFile none',
      'StrictModes no',
      'UsePAM no',
      'PrintMotd no',
      'Subsystem sftp /usr/lib/openssh/sftp-server',
      `SetEnv HOME=${folder}`,
      `ForceCommand test -n "$SSH_ORIGINAL_COMMAND" && exec sh -c "$SSH_ORIGINAL_COMMAND"; exec bash --rcfile ${folder}/.bashrc -i`,
    ]
    writeFileSync(join(folder, 'conf'), `${lines.join('\n')}\n`)
    // Debian’s sshd service creates this directory, but test machines do not run that service.
    if (userInfo().uid === 0) {
      mkdirSync('/run/sshd', { recursive: true })
    }
    const child = spawn('/usr/sbin/sshd', ['-D', '-e', '-f', join(folder, 'conf')], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    process.once('exit', () => child.kill('SIGKILL'))
    await new Promise<void>((resolve, reject) => {
      createInterface({ input: child.stderr }).on(
        'line',
        (line) => line.startsWith('Server listening') && resolve(),
      )
      child.once('exit', () => reject(new Error('sshd stopped while starting')))
    })
    return new Sshd(child, folder, port)
  }

  /** The server settings that point a node at this SSH server. */
  settings(node: string): Record<string, string> {
    const prefix = 'Jarvis__Ssh__Hosts__0__'
    return {
      [`${prefix}Node`]: node,
      [`${prefix}Address`]: '127.0.0.1',
      [`${prefix}Port`]: String(this.port),
      [`${prefix}User`]: userInfo().username,
      [`${prefix}KeyFile`]: join(this.folder, 'user'),
    }
  }

  /** Accepts the host key, as an administrator would. */
  async accept(server: Server, cluster: string, node: string): Promise<void> {
    const path = `/api/ssh/hosts/${cluster}/${node}`
    const { offered } = await server.api<{ offered: { fingerprint: string } }>(`${path}/test`, {})
    await server.api(`${path}/accept`, { fingerprint: offered.fingerprint })
  }

  stop(): void {
    this.child.kill('SIGKILL')
    rmSync(this.folder, { recursive: true, force: true })
  }
}
