import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'autonomy',
  order: 30,
  title: 'When something goes wrong',
  view: lazy(() => import('./AutonomyStep.tsx')),
})
