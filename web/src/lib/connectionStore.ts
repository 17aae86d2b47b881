import { create } from 'zustand'

export interface ConnectionState {
  readonly status: 'connecting' | 'connected' | 'reconnecting'
  readonly attempt: number
  readonly lostAt: number | null
  /** What the server last refused, in its words; gone with the next connection. */
  readonly error: string | null
}

/** The connection to our own server. */
export const useConnectionStore = create<ConnectionState>(() => ({ status: 'connecting', attempt: 0, lostAt: null, error: null }))
