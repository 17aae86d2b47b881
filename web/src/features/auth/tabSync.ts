/** The tabs of a browser share the session cookie, so they notify each other when it changes. */
export type TabMessage = 'signed in' | 'signed out'

let channel: BroadcastChannel | null = null

export const broadcastToTabs = (message: TabMessage): void => channel?.postMessage(message)

export function subscribeToTabs(listener: (message: TabMessage) => void): void {
  if (!('BroadcastChannel' in globalThis)) {
    return
  }
  channel?.close()
  channel = new BroadcastChannel('jarvis-session')
  channel.onmessage = ({ data }: MessageEvent<TabMessage>) => listener(data)
}
