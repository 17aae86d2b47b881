import { lazy } from 'react'
import { defineStep } from '../../step.ts'

export default defineStep({
  id: 'notifications',
  order: 12,
  title: 'Notifications',
  view: lazy(() => import('./NotificationsStep.tsx')),
})
