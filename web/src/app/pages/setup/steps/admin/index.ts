import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'admin',
  order: 0,
  title: 'Account',
  view: lazy(() => import('./AdminStep.tsx')),
})
