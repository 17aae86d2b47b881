import { lazy } from 'react'
import { defineSection } from '../section.ts'

export default defineSection({
  id: 'voice',
  title: 'Voice',
  order: 42,
  view: lazy(() => import('./VoiceSettings.tsx')),
})
