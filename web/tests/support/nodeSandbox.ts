import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { userInfo } from 'node:os'
import { createInterface } from 'node:readline'
import { createNodeFolder } from './nodeFolder.ts'
import { freePort } from './stack.ts'

/**
 * An OpenSSH server on loopback that stands for all nodes of a cluster. It has its own mount namespace with copies of
 * the system folders, so the real setup command can create an account without changing this machine.
 */
export class NodeSandbox {
  static readonly isAvailable = userInfo().uid === 0 && existsSync('/usr/bin/sudo')

  readonly port: number
  private readonly child: ChildProcess
  private readonly folder: string

  private constructor(child: ChildProcess, folder: string, port: number) {
    this.child = child
    this.folder = folder
    this.port = port
  }

  /** `addresses` has the loopback addresses of pve1, pve2 and so on. */
  static async start(addresses: readonly string[]): Promise<NodeSandbox> {
    const folder = createNodeFolder('jarvis-node-')
    const port = await freePort()
    const nodelist = Object.fromEntries(addresses.map((ip, index) => [`pve${index + 1}`, { online: 1, ip }]))
    const listen = [...new Set(addresses)].map((address) => `-o ListenAddress=${address}`).join(' ')
    const script = `
      cp -a /etc ${folder}/etc
      mount --bind ${folder}/etc /etc
      for path in /home /root /run /var/log; do mount -t tmpfs -o mode=755 none $path; done
      mkdir -p /run/sshd /root/.ssh /etc/pve
      rm -f /etc/ssh/ssh_host_*
      ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
      ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
      cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
      echo 'Port ${port}' >/etc/ssh/ssh_config
      echo '${JSON.stringify({ nodename: 'pve1', nodelist })}' >/etc/pve/.members
      for node in ${Object.keys(nodelist).join(' ')}; do
        mkdir -p /etc/pve/nodes/$node
        echo "$node $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/etc/pve/nodes/$node/ssh_known_hosts
      done
      echo 'dir: local' | install -m 640 -g www-data /dev/stdin /etc/pve/storage.cfg
      exec /usr/sbin/sshd -D -e -f /dev/null -p ${port} ${listen} -h /etc/ssh/ssh_host_ed25519_key \\
        -o PidFile=none -o 'Subsystem=sftp internal-sftp'`
    const child = spawn('unshare', ['--mount', 'bash', '-ec', script], {
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    process.once('exit', () => child.kill('SIGKILL'))
    const output: string[] = []
    await new Promise<void>((resolve, reject) => {
      createInterface({ input: child.stderr }).on('line', (line) =>
        line.startsWith('Server listening') ? resolve() : output.push(line),
      )
      child.once('close', () => reject(new Error(`sshd stopped while starting: ${output.join('\n')}`)))
    })
    return new NodeSandbox(child, folder, port)
  }

  /** Pastes a command into a root shell on pve1, and returns its output. Throws if the command fails. */
  paste(command: string): string {
    const shell = ['--target', String(this.child.pid), '--mount', 'bash']
    const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/root' }
    return execFileSync('nsenter', shell, { input: `${command}\n`, encoding: 'utf8', stdio: 'pipe', env })
  }

  stop(): void {
    this.child.kill('SIGKILL')
    rmSync(this.folder, { recursive: true, force: true })
  }
}
