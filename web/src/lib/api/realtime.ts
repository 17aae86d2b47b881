import { HttpTransportType, HubConnectionBuilder, type IHubProtocol, LogLevel } from '@microsoft/signalr'
import { anySignal } from '../async/anySignal.ts'
import { sleep } from '../async/sleep.ts'
import { createTaskQueue } from '../async/taskQueue.ts'
import { localizeTimes } from '../timeZone.ts'
import { describeConnectionFailure } from './connectionFailure.ts'

type Methods<T> = { [K in keyof T]: T[K] extends (...args: infer A) => unknown ? A : never }

/** A SignalR connection that is typed with the methods of a hub. */
export interface HubClient<Server, Client> {
  on<K extends keyof Client & string>(method: K, handler: (...args: Methods<Client>[K]) => void): void
  invoke<K extends keyof Server & string>(
    method: K,
    ...args: Methods<Server>[K]
  ): Server[K] extends (...args: never[]) => infer R ? R : never
  maintainConnection(signal: AbortSignal, callbacks: ConnectionCallbacks): Promise<void>
}

export interface ConnectionCallbacks {
  /** Runs before each attempt. `unauthorized` is true if the last one failed with 401. Return false to stop. */
  beforeConnect(unauthorized: boolean): Promise<boolean>
  onConnected(): void
  /** `failure` says why the attempt failed, if the cause is known. */
  onDisconnected(attempt: number, failure: string | null): void
}

const RETRY_DELAYS_MS = [0, 500, 1_000, 2_000, 3_000]
const MAX_RETRY_DELAY_MS = 5_000

export function createHubClient<Server, Client>(
  url: string,
  protocol?: IHubProtocol,
): HubClient<Server, Client> {
  const builder = new HubConnectionBuilder()
    .withUrl(url, { transport: HttpTransportType.WebSockets })
    .configureLogging(LogLevel.None)
  const connection = (protocol ? builder.withHubProtocol(protocol) : builder).build()

  const enqueue = createTaskQueue()
  let stopped = false
  let failure: string | null = null
  let onClosed: () => void = () => {}
  connection.onclose(() => onClosed())

  async function tryConnect(
    callbacks: ConnectionCallbacks,
    unauthorized: boolean,
  ): Promise<'connected' | 'failed' | 'unauthorized' | 'stopped'> {
    failure = null
    try {
      if (!(await callbacks.beforeConnect(unauthorized))) {
        return 'stopped'
      }
      await connection.start()
      return 'connected'
    } catch (error) {
      // SignalR reports the status of the negotiation only in the message.
      if (error instanceof Error && error.message.includes("Status code '401'")) {
        return 'unauthorized'
      }
      failure = describeConnectionFailure(error)
      return 'failed'
    }
  }

  async function maintainConnection(signal: AbortSignal, callbacks: ConnectionCallbacks): Promise<void> {
    let failures = 0
    let unauthorized = false
    signal.addEventListener('abort', () => {
      stopped = true
      void connection.stop()
    })
    while (!signal.aborted) {
      const closed = new Promise<void>((resolve) => {
        onClosed = resolve
      })
      const result = await tryConnect(callbacks, unauthorized)
      if (result === 'stopped' || signal.aborted) {
        break
      }
      if (result === 'connected') {
        failures = 0
        callbacks.onConnected()
        await closed
        if (signal.aborted) {
          break
        }
      }
      unauthorized = result === 'unauthorized'
      failures++
      callbacks.onDisconnected(failures, failure)
      await waitBeforeRetry(failures, signal)
    }
    await connection.stop()
  }

  return {
    on: (method, handler) =>
      connection.on(method, (...args: unknown[]) =>
        enqueue(() => {
          if (!stopped) {
            handler(...(localizeTimes(args) as Parameters<typeof handler>))
          }
        }),
      ),
    invoke: (method, ...args) => connection.invoke(method, ...args).then(localizeTimes) as never,
    maintainConnection,
  }
}

/** Backs off after each failure. Ends early when the network returns or the page becomes visible. */
async function waitBeforeRetry(failures: number, signal: AbortSignal): Promise<void> {
  const interrupt = new AbortController()
  const wake = () => interrupt.abort()
  const wakeIfVisible = () => document.visibilityState === 'visible' && wake()
  addEventListener('online', wake)
  document.addEventListener('visibilitychange', wakeIfVisible)
  const delayMs = RETRY_DELAYS_MS[failures - 1] ?? MAX_RETRY_DELAY_MS
  await sleep(delayMs * (0.75 + Math.random() / 2), anySignal(signal, interrupt.signal))
  wake()
  removeEventListener('online', wake)
  document.removeEventListener('visibilitychange', wakeIfVisible)
}
