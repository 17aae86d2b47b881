import type { SetupStep } from './step.ts'

/** Each folder under steps/ registers its step in its index.ts. */
export const steps = Object.values(
  import.meta.glob<SetupStep>('./steps/*/index.ts', { eager: true, import: 'default' }),
).sort((a, b) => a.order - b.order)
