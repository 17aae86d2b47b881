import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'memory',
  title: 'Memory',
  order: 15,
  view: lazy(() => import('./MemorySettings.tsx')),
})
