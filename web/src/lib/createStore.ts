import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { devtools } from 'zustand/middleware'

/** Creates a Zustand store. In development, Redux DevTools shows it under `name`. */
export function createStore<T>(name: string, initializer: () => T): UseBoundStore<StoreApi<T>> {
  if (import.meta.env.MODE === 'development') {
    return create<T>()(devtools(initializer, { name: 'Jarvis', store: name }))
  }
  return create<T>()(initializer)
}
