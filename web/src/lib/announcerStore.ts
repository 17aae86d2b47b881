import { createStore } from './createStore.ts'

/** The text of the shell's live region. */
export const useAnnouncerStore = createStore<{ readonly message: string }>('announcer', () => ({
  message: '',
}))

export const announceToScreenReader = (message: string): void => useAnnouncerStore.setState({ message })
