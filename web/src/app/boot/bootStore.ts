import { createStore } from '../../lib/createStore.ts'

export interface BootCheck {
  readonly id: string
  readonly name: string
  readonly state: 'running' | 'good' | 'warn' | 'bad'
  readonly message: string
  readonly durationMs: number | null
}

/** The results of the startup checks. */
export const useBootStore = createStore<{
  readonly checks: readonly BootCheck[]
  readonly finished: boolean
}>('boot', () => ({
  checks: [],
  finished: false,
}))

export const setBootCheck = (check: BootCheck): void =>
  useBootStore.setState(({ checks }) => ({
    checks: checks.some(({ id }) => id === check.id)
      ? checks.map((existing) => (existing.id === check.id ? check : existing))
      : [...checks, check],
  }))
