import { definePage } from '../../lib/pageDefinition.ts'
import { lazyWithPreload } from '../../lib/lazyWithPreload.ts'

export default definePage({
  path: '/cameras/:what?',
  title: 'Cameras',
  scope: 'app',
  tab: 4,
  key: 'v',
  palette: ['frigate', 'video', 'door', 'faces', 'visitors', 'nvr', 'live'],
  places: [
    { path: '/cameras', title: 'Cameras' },
    { path: '/cameras/seen', title: 'Cameras: what was seen' },
    { path: '/cameras/faces', title: 'Cameras: faces' },
  ],
  view: lazyWithPreload(() => import('../../features/cameras/CamerasPage.tsx')),
})
