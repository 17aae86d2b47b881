import { create } from 'zustand'

/** The last thing that only a screen reader has to be told, because others see it. */
export const useAnnouncerStore = create<{ readonly message: string }>(() => ({ message: '' }))

export const announceToScreenReader = (words: string): void => useAnnouncerStore.setState({ message: words })
