import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'recovery-key',
  order: 25,
  title: 'Recovery key',
  view: lazy(() => import('./RecoveryKeyStep.tsx')),
})
