import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'models',
  title: 'Models',
  order: 22,
  role: 'admin',
  view: lazy(() => import('./ModelSettings.tsx')),
})
