import { type ChildProcess, spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

export interface Mail {
  readonly subject: string
  readonly text: string
  readonly to: readonly string[]
}

/** What a browser can read of a push, and nobody on the way. */
export interface Push {
  readonly message: { readonly title: string; readonly body: string; readonly href: string }
}

interface Ready {
  readonly port: number
  readonly p256dh?: string
  readonly auth?: string
}

/** A program of others that receives messages, as a process of its own, and what it was given. */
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
    return new Promise((ready, failed) => {
      receiver.child.once('exit', () => failed(new Error(`the receiver of ${kind} stopped while starting`)))
      if (!stdout) {
        return
      }
      createInterface({ input: stdout }).on('line', (line) => {
        const said = JSON.parse(line)
        if (receiver.ready.port > 0) {
          receiver.messages.push(said)
        } else {
          receiver.ready = said
          ready(receiver)
        }
      })
    })
  }

  stop(): void {
    this.child.kill()
  }
}
