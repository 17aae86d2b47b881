import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'sso',
  title: 'Single sign-on',
  order: 11,
  role: 'admin',
  view: lazy(() => import('./SsoSettings.tsx')),
})
