import type RFB from '@novnc/novnc'
import { useEffect, useState } from 'react'
import { type ConsoleEnd, connectConsole } from './connection.ts'

export type ConsoleState =
  | { readonly status: 'connecting' }
  | { readonly status: 'connected'; readonly viewer: RFB }
  | { readonly status: 'reconnecting' | 'closed'; readonly end: ConsoleEnd }

const RETRY_DELAYS_MS = [1_000, 2_000, 4_000, 8_000, 15_000]

/** A console that was closed on purpose, by the idle timeout or in Proxmox, must stay closed. */
const INTERRUPTIONS = new Set(['CONNECTION_LOST', 'CONSOLE_LOST', 'STOPPING'])

/** Refusals that are expected while Jarvis or Proxmox is recovering from an interruption. */
const TEMPORARY_REFUSALS = new Set([
  'SERVER_UNREACHABLE',
  'CONNECT_TIMEOUT',
  'CONSOLE_FAILED',
  'TARGET_UNKNOWN',
])

/** Keeps a guest's screen in `container`, and reconnects after an interruption. */
export function useConsole(container: HTMLElement | null, cluster: string, vmid: string) {
  const [state, setState] = useState<ConsoleState>({ status: 'connecting' })
  const [title, setTitle] = useState<string | null>(null)
  const [generation, setGeneration] = useState(0)

  // biome-ignore lint/correctness/useExhaustiveDependencies: a new generation starts a new connection
  useEffect(() => {
    if (!container) {
      return undefined
    }
    let retries = 0
    let retryTimer: ReturnType<typeof setTimeout> | undefined
    let disconnect = () => {}

    const connect = () => {
      disconnect = connectConsole(container, cluster, vmid, {
        onConnect(viewer, guestTitle) {
          retries = 0
          setTitle(guestTitle)
          setState({ status: 'connected', viewer })
        },
        onEnd(end) {
          const delay = RETRY_DELAYS_MS[retries]
          const isTemporary = INTERRUPTIONS.has(end.code) || (retries > 0 && TEMPORARY_REFUSALS.has(end.code))
          if (!isTemporary || delay === undefined) {
            setState({ status: 'closed', end })
            return
          }
          retries++
          setState({ status: 'reconnecting', end })
          retryTimer = setTimeout(connect, delay)
        },
      })
    }

    setState({ status: 'connecting' })
    connect()
    return () => {
      clearTimeout(retryTimer)
      disconnect()
    }
  }, [container, cluster, vmid, generation])

  return { state, title, reconnect: () => setGeneration((current) => current + 1) }
}
