import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/incidents/:id?',
  title: 'Incidents',
  tab: 3,
  key: 'i',
  palette: ['alerts', 'problems', 'troubles', 'alarms', 'findings'],
  places: [{ path: '/incidents', title: 'Incidents' }],
  view: lazyWithPreload(() => import('../../features/incidents/IncidentsPage.tsx')),
})
