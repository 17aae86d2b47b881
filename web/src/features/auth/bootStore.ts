import { create } from 'zustand'

export interface BootCheck {
  readonly id: string
  readonly name: string
  readonly state: 'running' | 'good' | 'warn' | 'bad'
  readonly message: string
  /** How long it took, in milliseconds. */
  readonly durationMs: number | null
}

/** What is looked at when the page opens; `over` once there is nothing more to wait for. */
export const useBootStore = create<{ readonly checks: readonly BootCheck[]; readonly finished: boolean }>(() => ({
  checks: [],
  finished: false,
}))

export const setBootCheck = (check: BootCheck): void =>
  useBootStore.setState(({ checks }) => ({
    checks: checks.some(({ id }) => id === check.id)
      ? checks.map((each) => (each.id === check.id ? check : each))
      : [...checks, check],
  }))
