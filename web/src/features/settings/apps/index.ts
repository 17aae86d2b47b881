import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'apps',
  title: 'Connected apps',
  order: 28,
  view: lazy(() => import('./ConnectedAppSettings.tsx')),
})
