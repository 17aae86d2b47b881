import { type ComponentType, type LazyExoticComponent, lazy } from 'react'
import type { Role } from '../../../contract/rest.gen.ts'
import type { Searchable } from '../../../lib/searchable.ts'

export interface SettingsSection extends Searchable {
  /** The last segment of `/settings/:id`. */
  readonly id: string
  /** The names of the section's main settings, by which the search finds it. */
  readonly settings: readonly string[]
  /** The minimum role. The section is hidden from lower roles. */
  readonly role?: Role
  readonly view: LazyExoticComponent<ComponentType>
}

/** In the order in which they appear within their groups. */
export const sections: readonly SettingsSection[] = [
  {
    id: 'account',
    title: 'Account',
    settings: [
      'Password',
      'Two-factor authentication',
      'Authenticator app',
      'Passkeys',
      'Recovery codes',
      'Sessions',
    ],
    examples: ['change my password', 'turn on 2FA with TOTP', 'sign out my other devices'],
    view: lazy(() => import('../../../features/accounts/AccountSettings.tsx')),
  },
  {
    id: 'users',
    title: 'Users',
    role: 'admin',
    settings: ['Accounts', 'Roles', 'Scope', 'Reset password', 'Recent sign-in', 'Active sessions'],
    examples: ['add a user', 'give someone read-only access', 'make someone an administrator'],
    view: lazy(() => import('../../../features/accounts/users/UserSettings.tsx')),
  },
  {
    id: 'sso',
    title: 'Single sign-on',
    role: 'admin',
    settings: [
      'OpenID Connect provider',
      'Issuer URL',
      'Client ID',
      'Client secret',
      'Client authentication',
      'Groups claim',
      'Redirect URI',
    ],
    examples: ['set up SSO with OIDC', 'sign in with Authentik, Keycloak or Authelia'],
    view: lazy(() => import('../../../features/accounts/sso/SsoSettings.tsx')),
  },
  {
    id: 'monitoring',
    title: 'Monitoring',
    settings: [
      'Thresholds',
      'Automatic fixes',
      'Maintenance windows',
      'Overrides by guest tag',
      'Overrides by runbook',
      'Checks',
    ],
    examples: [
      'change the CPU alert threshold',
      'warn me only above 90 percent',
      'let Jarvis fix problems automatically',
      'start a maintenance window',
    ],
    view: lazy(() => import('./monitoring/MonitoringSettings.tsx')),
  },
  {
    id: 'memory',
    title: 'Memory',
    settings: ['Memories'],
    examples: ['edit the saved memories of the assistant', 'delete all memories'],
    view: lazy(() => import('../../../features/memory/MemorySettings.tsx')),
  },
  {
    id: 'cameras',
    title: 'Cameras',
    role: 'admin',
    settings: ['Frigate', 'MQTT topic', 'Vision model', 'Visitor alerts', 'Cooldown'],
    examples: ['connect Frigate', 'set up the cameras'],
    view: lazy(() => import('../../../features/cameras/settings/CameraSettings.tsx')),
  },
  {
    id: 'clusters',
    title: 'Clusters',
    role: 'admin',
    settings: ['Node address', 'API token', 'Fingerprint', 'Demo cluster'],
    examples: ['connect another Proxmox cluster', 'replace the Proxmox API token', 'disconnect a cluster'],
    view: lazy(() => import('./ClustersSection.tsx')),
  },
  {
    id: 'models',
    title: 'Models',
    role: 'admin',
    settings: [
      'Language models',
      'Context window',
      'Spending caps',
      'Daily token cap',
      'Hide names and addresses',
    ],
    examples: [
      'connect Ollama or llama.cpp',
      'enter my Claude or OpenAI API key',
      'switch to another LLM',
      'limit the AI budget',
    ],
    view: lazy(() => import('../../../features/models/ModelSettings.tsx')),
  },
  {
    id: 'ssh',
    title: 'SSH',
    role: 'admin',
    settings: ['SSH access', 'Host key', 'Port'],
    examples: ['set up SSH to the nodes', 'trust a changed host key'],
    view: lazy(() => import('../../../features/ssh/SshSettings.tsx')),
  },
  {
    id: 'notifications',
    title: 'Notifications',
    role: 'operator',
    settings: [
      'Channels',
      'Email (SMTP)',
      'Telegram',
      'Discord',
      'Slack',
      'ntfy',
      'Gotify',
      'Webhook',
      'MQTT',
      'Browser push',
      'Quiet hours',
      'Routing rules',
      'Daily digest',
      'Reminder interval',
      'Heartbeat URL',
      'Time zone',
      'Delivery log',
    ],
    examples: [
      'set up email alerts',
      'configure the SMTP mail server',
      'get alerts on my phone',
      'no notifications at night, do not disturb',
    ],
    view: lazy(() => import('../../../features/notifications/NotificationSettings.tsx')),
  },
  {
    id: 'safety',
    title: 'Safety',
    role: 'operator',
    settings: ['Approval passphrase', 'Protected targets', 'Two-person approval', 'Limits'],
    examples: [
      'protect a guest from being stopped',
      'change the approval passphrase',
      'require a second approver',
    ],
    view: lazy(() => import('../../../features/safety/settings/SafetySettings.tsx')),
  },
  {
    id: 'home',
    title: 'Home',
    role: 'operator',
    settings: [
      'Home Assistant',
      'Long-lived access token',
      'Exposed entities',
      'Allowed service domains',
      'Residents',
      'Track presence',
    ],
    examples: ['connect Home Assistant', 'expose an entity to the assistant'],
    view: lazy(() => import('../../../features/home/settings/HomeSettings.tsx')),
  },
  {
    id: 'keys',
    title: 'API keys',
    role: 'admin',
    settings: ['Ceiling', 'Expires'],
    examples: ['create an API key for a script', 'get a token for an MCP client', 'revoke a key'],
    view: lazy(() => import('../../../features/api-keys/ApiKeySettings.tsx')),
  },
  {
    id: 'apps',
    title: 'Connected apps',
    settings: ['OAuth clients', 'Apps with access'],
    examples: ['revoke the access of an app', 'register an OAuth client'],
    view: lazy(() => import('../../../features/oauth/settings/ConnectedAppSettings.tsx')),
  },
  {
    id: 'wall',
    title: 'Wall displays',
    role: 'admin',
    settings: ['Displays'],
    examples: ['add a wall display', 'create a kiosk link for a tablet'],
    view: lazy(() => import('../../../features/wall/WallSettings.tsx')),
  },
  {
    id: 'appearance',
    title: 'Appearance',
    settings: ['Theme', 'Style', 'Accent', 'Density'],
    examples: ['switch to dark mode', 'use the light theme', 'change the colors'],
    view: lazy(() => import('../../../features/appearance/AppearanceSettings.tsx')),
  },
  {
    id: 'voice',
    title: 'Voice',
    settings: [
      'Microphone',
      'Wake word',
      'Speech output',
      'Read alerts aloud',
      'Read answers aloud',
      'Speed',
    ],
    examples: ['talk to Jarvis by voice', 'turn off text to speech'],
    view: lazy(() => import('../../../features/voice/settings/VoiceSettings.tsx')),
  },
  {
    id: 'about',
    title: 'About',
    settings: ['Version', 'Server health', 'Proxmox API usage'],
    examples: ['which version of Jarvis is this', 'about Jarvis'],
    view: lazy(() => import('./about/AboutSettings.tsx')),
  },
]
