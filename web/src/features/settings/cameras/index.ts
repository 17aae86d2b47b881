import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'cameras',
  title: 'Cameras',
  order: 16,
  role: 'admin',
  view: lazy(() => import('./CameraSettings.tsx')),
})
