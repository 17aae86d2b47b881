import { createStore } from './createStore.ts'

/** The current time in milliseconds, updated once a second. */
export const useClockStore = createStore<{ readonly now: number }>('clock', () => ({ now: Date.now() }))
