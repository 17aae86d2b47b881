import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'ssh',
  order: 40,
  title: 'SSH',
  view: lazy(() => import('./SshStep.tsx')),
})
