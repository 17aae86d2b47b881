import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'notifications',
  title: 'Notifications',
  order: 24,
  role: 'operator',
  view: lazy(() => import('./NotificationSettings.tsx')),
})
