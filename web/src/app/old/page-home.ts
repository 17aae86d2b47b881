import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/home',
  title: 'Home',
  scope: 'app',
  palette: ['house', 'thermostat', 'heating', 'door', 'lock', 'presence', 'who is home', 'home assistant'],
  view: lazyWithPreload(() => import('../../features/home/HomePage.tsx')),
})
