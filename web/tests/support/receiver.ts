import { type ChildProcess, spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

export interface Mail {
  readonly subject: string
  readonly text: string
  readonly to: readonly string[]
}

/** A decrypted push message. */
export interface Push {
  readonly message: { readonly title: string; readonly body: string; readonly href: string }
}

interface Ready {
  readonly port: number
  readonly p256dh?: string
  readonly auth?: string
}

/** A third-party message receiver in a child process, and the messages that it received. */
export class Receiver<T> {
  readonly messages: T[] = []
  ready: Ready = { port: 0 }
  private readonly child: ChildProcess

  private constructor(kind: string) {
    const program = join(import.meta.dirname, 'receivers.mjs')
    this.child = spawn('node', [program, kind], { stdio: ['ignore', 'pipe', 'inherit'] })
    process.once('exit', () => this.stop())
  }

  static start<T>(kind: 'smtp' | 'push'): Promise<Receiver<T>> {
    const receiver = new Receiver<T>(kind)
    const { stdout } = receiver.child
    return new Promise((ready, reject) => {
      receiver.child.once('exit', () => reject(new Error(`the receiver of ${kind} stopped while starting`)))
      if (!stdout) {
        return
      }
      createInterface({ input: stdout }).on('line', (line) => {
        const message = JSON.parse(line)
        if (receiver.ready.port > 0) {
          receiver.messages.push(message)
        } else {
          receiver.ready = message
          ready(receiver)
        }
      })
    })
  }

  stop(): void {
    this.child.kill()
  }
}
