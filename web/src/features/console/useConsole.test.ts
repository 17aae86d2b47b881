import { act, cleanup, renderHook } from '@testing-library/react'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { useConsole } from './useConsole.ts'

const viewers = vi.hoisted((): EventTarget[] => [])
vi.mock('@novnc/novnc', () => ({
  default: class extends EventTarget {
    disconnect = vi.fn()
    constructor() {
      super()
      viewers.push(this)
    }
  },
}))

const sockets: FakeSocket[] = []

class FakeSocket extends EventTarget {
  readonly url: string
  readonly close = vi.fn()
  constructor(url: string) {
    super()
    this.url = url
    sockets.push(this)
  }
}

const emit = (event: Event) => act(() => void sockets.at(-1)?.dispatchEvent(event))
const receive = (status: object) => emit(new MessageEvent('message', { data: JSON.stringify(status) }))
const wait = () => act(() => void vi.advanceTimersByTime(20_000))

function renderConnected() {
  const container = document.createElement('div')
  const hook = renderHook(() => useConsole(container, 'lab', '100'))
  receive({ type: 'ready', title: 'web (100)' })
  act(() => void viewers.at(-1)?.dispatchEvent(new Event('connect')))
  return hook
}

beforeEach(() => {
  sockets.length = 0
  vi.useFakeTimers()
  vi.stubGlobal('WebSocket', FakeSocket)
})

afterEach(() => {
  cleanup()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

describe('useConsole', () => {
  it('connects without credentials in the URL and disconnects on unmount', () => {
    const { result, unmount } = renderConnected()
    expect(result.current).toMatchObject({ title: 'web (100)', state: { status: 'connected' } })
    expect(sockets[0]?.url).toBe(`ws://${location.host}/hubs/console/lab/100`)
    unmount()
    expect(sockets[0]?.close).toHaveBeenCalled()
  })

  it('stays closed after the idle timeout until the user reconnects', () => {
    const { result } = renderConnected()
    const end = { code: 'TERMINAL_CLOSED', message: 'No keyboard or mouse input for 30 minutes.' }
    receive({ type: 'closed', ...end })
    emit(new Event('close'))
    wait()
    expect(result.current.state).toEqual({ status: 'closed', end })
    expect(sockets).toHaveLength(1)

    act(() => result.current.reconnect())
    expect(result.current.state.status).toBe('connecting')
    expect(sockets).toHaveLength(2)
  })

  it('tries five times after a lost connection, then reports the cause', () => {
    const { result } = renderConnected()
    for (let retry = 0; retry < 5; retry++) {
      emit(new Event('close'))
      expect(result.current.state.status).toBe('reconnecting')
      wait()
    }
    emit(new Event('close'))
    wait()
    expect(result.current.state).toMatchObject({ status: 'closed', end: { code: 'SERVER_UNREACHABLE' } })
    expect(sockets).toHaveLength(6)
  })
})
