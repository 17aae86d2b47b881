import { createStore } from '../createStore.ts'

export interface ConnectionState {
  readonly status: 'connecting' | 'connected' | 'reconnecting'
  readonly attempt: number
  readonly lostAt: number | null
  /** The server's last error message. The next connection clears it. */
  readonly error: string | null
  /** Why the last attempt to connect failed, if the cause is known. */
  readonly failure: string | null
}

/** The state of the connection to the Jarvis server. */
export const useConnectionStore = createStore<ConnectionState>('connection', () => ({
  status: 'connecting',
  attempt: 0,
  lostAt: null,
  error: null,
  failure: null,
}))
