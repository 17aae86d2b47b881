import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'home',
  title: 'Home',
  order: 26,
  role: 'operator',
  view: lazy(() => import('./HomeSettings.tsx')),
})
