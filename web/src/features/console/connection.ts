import RFB from '@novnc/novnc'

/** Why a console was refused or has ended. */
export interface ConsoleEnd {
  readonly code: string
  readonly message: string
}

interface Handlers {
  onConnect(viewer: RFB, title: string): void
  onEnd(end: ConsoleEnd): void
}

type StatusMessage =
  | { readonly type: 'ready'; readonly title: string }
  | ({ readonly type: 'closed' } & ConsoleEnd)

const CONNECT_TIMEOUT_MS = 60_000

const unreachable: ConsoleEnd = {
  code: 'SERVER_UNREACHABLE',
  message:
    'Cannot connect to the Jarvis server. Check the network, and that any reverse proxy forwards WebSockets.',
}
const lost: ConsoleEnd = { code: 'CONNECTION_LOST', message: 'Lost the connection to the Jarvis server.' }
const timedOut: ConsoleEnd = {
  code: 'CONNECT_TIMEOUT',
  message: 'The console did not open within 60 seconds.',
}
const viewerFailed: ConsoleEnd = {
  code: 'VIEWER_FAILED',
  message: 'The guest sent screen data that this viewer cannot display.',
}

/** Shows a guest's screen in `container`. Returns a function that disconnects without calling `onEnd`. */
export function connectConsole(
  container: HTMLElement,
  cluster: string,
  vmid: string,
  handlers: Handlers,
): () => void {
  const scheme = location.protocol === 'https:' ? 'wss' : 'ws'
  const path = `/hubs/console/${encodeURIComponent(cluster)}/${encodeURIComponent(vmid)}`
  const socket = new WebSocket(`${scheme}://${location.host}${path}`)
  const timeout = setTimeout(() => end(timedOut), CONNECT_TIMEOUT_MS)
  let viewer: RFB | null = null
  let isClosed = false

  function close(): void {
    if (isClosed) {
      return
    }
    isClosed = true
    clearTimeout(timeout)
    viewer?.disconnect()
    socket.close()
  }

  function end(reason: ConsoleEnd): void {
    if (!isClosed) {
      close()
      handlers.onEnd(reason)
    }
  }

  function startViewer(title: string): void {
    const started = new RFB(container, socket)
    viewer = started
    started.background = 'black'
    container.querySelector('canvas')?.setAttribute('tabindex', '0')
    started.addEventListener('connect', () => {
      clearTimeout(timeout)
      handlers.onConnect(started, title)
    })
    started.addEventListener('disconnect', () => {
      viewer = null
      end(viewerFailed)
    })
  }

  // These listeners run before noVNC's, which must receive only the binary messages.
  socket.addEventListener('message', (event) => {
    if (typeof event.data !== 'string') {
      return
    }
    event.stopImmediatePropagation()
    const status = JSON.parse(event.data) as StatusMessage
    if (status.type === 'ready') {
      startViewer(status.title)
    } else {
      end({ code: status.code, message: status.message })
    }
  })
  socket.addEventListener('close', () => end(viewer ? lost : unreachable))
  return close
}
