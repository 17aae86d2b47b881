import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'ssh',
  title: 'SSH',
  order: 22,
  role: 'admin',
  view: lazy(() => import('./SshSettings.tsx')),
})
