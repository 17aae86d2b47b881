import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'
import { sections } from '../../features/settings/sections.ts'

export default definePage({
  path: '/settings/:section?',
  title: 'Settings',
  scope: 'app',
  palette: ['preferences', 'options', 'configuration'],
  places: sections.map(({ id, title, role }) => ({
    path: `/settings/${id}`,
    title: `Settings: ${title}`,
    ...(role ? { role } : {}),
  })),
  view: lazyWithPreload(() => import('../../features/settings/SettingsPage.tsx')),
})
