/** What tabs of one browser tell each other; the cookie is all of theirs. */
export type TabMessage = 'signed in' | 'signed out'

let channel: BroadcastChannel | null = null

export const broadcastToTabs = (word: TabMessage): void => channel?.postMessage(word)

export function subscribeToTabs(heard: (word: TabMessage) => void): void {
  if (!('BroadcastChannel' in globalThis)) {
    return
  }
  channel?.close()
  channel = new BroadcastChannel('jarvis-session')
  channel.onmessage = ({ data }: MessageEvent<TabMessage>) => heard(data)
}
