import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'monitoring',
  title: 'Monitoring',
  order: 14,
  view: lazy(() => import('./MonitoringSettings.tsx')),
})
