import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'autonomy',
  order: 30,
  title: 'Automatic fixes',
  view: lazy(() => import('./AutonomyStep.tsx')),
})
