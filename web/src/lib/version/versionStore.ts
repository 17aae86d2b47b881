import { createStore } from '../createStore.ts'

interface VersionState {
  /** The server has a newer build than the one that is running. */
  readonly updateAvailable: boolean
  /** A chunk failed to load although the server has the same build. */
  readonly chunkLoadFailed: boolean
}

export const useVersionStore = createStore<VersionState>('version', () => ({
  updateAvailable: false,
  chunkLoadFailed: false,
}))

export const markUpdateAvailable = (): void => useVersionStore.setState({ updateAvailable: true })
