import { useCallback, useEffect, useRef } from 'react'
import { splitCommands } from '../lib/commands.ts'
import { ApiError } from '../lib/http.ts'
import { getSessionEpoch } from '../lib/sessionEpoch.ts'
import { type Refusal, setAnswer, useAnswers } from './answers.ts'

export interface Asked<T> {
  readonly value: T | null
  readonly refusal: Refusal | null
  readonly busy: boolean
  readonly reload: () => void
}

const FRESH = 10_000

export function refusalOf(problem: unknown): Refusal {
  if (problem instanceof ApiError) {
    const { status, code, message, commands: cure } = problem
    // The lines stand below with a button that copies them.
    const words = splitCommands(message).text
    return { status, code, words, cure }
  }
  const words = problem instanceof Error ? problem.message : 'It could not be read'
  return { status: 0, code: '', words, cure: [] }
}

async function ask(key: string, load: () => Promise<unknown>): Promise<void> {
  // Of two that are asked in the same moment the second counts.
  const askedAt = Math.max(Date.now(), (useAnswers.getState().all[key]?.askedAt ?? 0) + 1)
  const asker = getSessionEpoch()
  // A late answer must not take the place of a newer one, nor reach whoever sits here next.
  const isStale = () =>
    getSessionEpoch() !== asker || (useAnswers.getState().all[key]?.askedAt ?? 0) > askedAt
  setAnswer(key, (old) => ({ value: old?.value ?? null, refusal: old?.refusal ?? null, busy: true, askedAt }))
  try {
    const value = await load()
    if (isStale()) {
      return
    }
    setAnswer(key, () => ({ value, refusal: null, busy: false, askedAt }))
  } catch (problem) {
    if (isStale()) {
      return
    }
    const refusal = refusalOf(problem)
    setAnswer(key, (old) => ({ value: old?.value ?? null, refusal, busy: false, askedAt }))
  }
}

/** What the server answers to a question asked when somebody looks; `key` names it, null asks nothing.
 * A failed reload keeps what was there. */
export function useAnswer<T>(key: string | null, load: () => Promise<T>): Asked<T> {
  const latest = useRef(load)
  latest.current = load
  const answer = useAnswers((state) => (key === null ? undefined : state.all[key]))
  // What was forgotten while it is looked at is asked for anew.
  const forgotten = answer === undefined
  useEffect(() => {
    if (key === null) {
      return
    }
    const known = forgotten ? undefined : useAnswers.getState().all[key]
    if (known?.busy || (known && !known.refusal && Date.now() - known.askedAt < FRESH)) {
      return
    }
    void ask(key, () => latest.current())
  }, [key, forgotten])
  const reload = useCallback(() => {
    if (key !== null) {
      void ask(key, () => latest.current())
    }
  }, [key])
  return {
    value: (answer?.value ?? null) as T | null,
    refusal: answer?.refusal ?? null,
    busy: answer?.busy ?? key !== null,
    reload,
  }
}
