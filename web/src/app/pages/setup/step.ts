import type { ComponentType, LazyExoticComponent } from 'react'

export interface SetupStep {
  /** The URL segment. `GET /api/setup` reports progress by this ID for the steps that the server tracks. */
  readonly id: string
  readonly order: number
  readonly title: string
  readonly view: LazyExoticComponent<ComponentType<StepProps>>
}

export interface StepProps {
  /** Reloads the wizard's state and opens the next step. */
  readonly onDone: () => void
  /** Null in the first step. */
  readonly onBack: (() => void) | null
}

export const defineStep = (step: SetupStep): SetupStep => step
