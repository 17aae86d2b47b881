import { type ComponentType, type LazyExoticComponent, lazy } from 'react'
import type { Role } from '../../../contract/rest.gen.ts'

export interface SettingsSection {
  /** The last segment of `/settings/:id`. */
  readonly id: string
  readonly title: string
  /** The minimum role. The section is hidden from lower roles. */
  readonly role?: Role
  readonly view: LazyExoticComponent<ComponentType>
}

/** In the order in which they appear within their groups. */
export const sections: readonly SettingsSection[] = [
  {
    id: 'account',
    title: 'Account',
    view: lazy(() => import('../../../features/accounts/AccountSettings.tsx')),
  },
  {
    id: 'users',
    title: 'Users',
    role: 'admin',
    view: lazy(() => import('../../../features/accounts/users/UserSettings.tsx')),
  },
  {
    id: 'sso',
    title: 'Single sign-on',
    role: 'admin',
    view: lazy(() => import('../../../features/accounts/sso/SsoSettings.tsx')),
  },
  {
    id: 'monitoring',
    title: 'Monitoring',
    view: lazy(() => import('./monitoring/MonitoringSettings.tsx')),
  },
  {
    id: 'memory',
    title: 'Memory',
    view: lazy(() => import('../../../features/memory/MemorySettings.tsx')),
  },
  {
    id: 'cameras',
    title: 'Cameras',
    role: 'admin',
    view: lazy(() => import('../../../features/cameras/settings/CameraSettings.tsx')),
  },
  {
    id: 'clusters',
    title: 'Clusters',
    role: 'admin',
    view: lazy(() => import('./ClustersSection.tsx')),
  },
  {
    id: 'models',
    title: 'Models',
    role: 'admin',
    view: lazy(() => import('../../../features/models/ModelSettings.tsx')),
  },
  {
    id: 'ssh',
    title: 'SSH',
    role: 'admin',
    view: lazy(() => import('../../../features/ssh/SshSettings.tsx')),
  },
  {
    id: 'notifications',
    title: 'Notifications',
    role: 'operator',
    view: lazy(() => import('../../../features/notifications/NotificationSettings.tsx')),
  },
  {
    id: 'safety',
    title: 'Safety',
    role: 'operator',
    view: lazy(() => import('../../../features/safety/settings/SafetySettings.tsx')),
  },
  {
    id: 'home',
    title: 'Home',
    role: 'operator',
    view: lazy(() => import('../../../features/home/settings/HomeSettings.tsx')),
  },
  {
    id: 'keys',
    title: 'API keys',
    role: 'admin',
    view: lazy(() => import('../../../features/api-keys/ApiKeySettings.tsx')),
  },
  {
    id: 'apps',
    title: 'Connected apps',
    view: lazy(() => import('../../../features/oauth/settings/ConnectedAppSettings.tsx')),
  },
  {
    id: 'wall',
    title: 'Wall displays',
    role: 'admin',
    view: lazy(() => import('../../../features/wall/WallSettings.tsx')),
  },
  {
    id: 'appearance',
    title: 'Appearance',
    view: lazy(() => import('../../../features/appearance/AppearanceSettings.tsx')),
  },
  {
    id: 'voice',
    title: 'Voice',
    view: lazy(() => import('../../../features/voice/settings/VoiceSettings.tsx')),
  },
  {
    id: 'about',
    title: 'About',
    view: lazy(() => import('./about/AboutSettings.tsx')),
  },
]
