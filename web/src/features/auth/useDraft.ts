import { type Dispatch, type SetStateAction, useEffect, useRef, useState } from 'react'
import { useSessionStore } from './store.ts'

/** Unsaved input from an expired session, by user and draft name. */
const drafts = new Map<string, unknown>()

const getDraftKey = (user: string | null, name: string) => `${user ?? ''}\n${name}`

/** Deletes the drafts of all other users. */
export function clearOtherUsersDrafts(user: string | null): void {
  for (const key of drafts.keys()) {
    if (!key.startsWith(getDraftKey(user, ''))) {
      drafts.delete(key)
    }
  }
}

/** Like `useState`, but the value survives an expired session until the same user signs in again. */
export function useDraft<T>(name: string, initialValue: T): readonly [T, Dispatch<SetStateAction<T>>] {
  const [user] = useState(() => useSessionStore.getState().user)
  const key = getDraftKey(user, name)
  const [value, setValue] = useState<T>(() => (drafts.has(key) ? (drafts.get(key) as T) : initialValue))
  const latest = useRef(value)
  latest.current = value
  useEffect(() => {
    drafts.delete(key)
    return () => {
      const { status, expired } = useSessionStore.getState()
      if (status === 'signedOut' && expired && user !== null) {
        drafts.set(key, latest.current)
      }
    }
  }, [key, user])
  return [value, setValue]
}
