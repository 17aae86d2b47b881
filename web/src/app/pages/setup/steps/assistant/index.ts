import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'assistant',
  order: 15,
  title: 'Assistant',
  view: lazy(() => import('./AssistantStep.tsx')),
})
