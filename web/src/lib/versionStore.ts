import { create } from 'zustand'

interface Version {
  /** Whether the server hands out a newer page than this one. */
  readonly updateAvailable: boolean
  /** Whether a part of this page could not be fetched, though it is of the server's version. */
  readonly chunkLoadFailed: boolean
}

export const useVersionStore = create<Version>(() => ({ updateAvailable: false, chunkLoadFailed: false }))

export const markUpdateAvailable = (): void => useVersionStore.setState({ updateAvailable: true })
