import {
  ACCENT_COLORS,
  COLOR_SCHEMES,
  DENSITIES,
  type Layout,
  THEME_MODES,
  useLayoutStore,
} from '../../features/appearance/layoutStore.ts'
import { signOut } from '../../features/auth/session.ts'
import {
  canNotify,
  setBrowserNotificationsEnabled,
  useBrowserNotificationStore,
} from '../../lib/browser/browserNotifications.ts'
import { setOverlay, useAssistantStore } from '../overlayStore.ts'
import { createCommand, type PaletteEntry } from './paletteEntry.ts'

const appearanceCommand = (title: string, keywords: string, change: Partial<Layout>) =>
  createCommand(title, 'Appearance', `settings ${keywords}`, () => useLayoutStore.setState(change))

function getNotificationCommands(): PaletteEntry[] {
  if (!canNotify()) {
    return []
  }
  const enabled = useBrowserNotificationStore.getState().wanted
  const title = `Turn ${enabled ? 'off' : 'on'} browser notifications`
  return [
    createCommand(
      title,
      'Notifications',
      'alerts desktop',
      () => void setBrowserNotificationsEnabled(!enabled),
    ),
  ]
}

/** Commands that belong to no cluster. */
export function getAppCommands(): readonly PaletteEntry[] {
  return [
    createCommand('Ask the assistant', 'Assistant', 'chat drawer', () =>
      useAssistantStore.setState({ open: true }),
    ),
    createCommand('Keyboard shortcuts', 'Help', 'keys hotkeys', () => setOverlay('shortcuts')),
    ...THEME_MODES.map((mode) => appearanceCommand(`Style: ${mode}`, 'look mode', { mode })),
    ...COLOR_SCHEMES.map((scheme) =>
      appearanceCommand(`Theme: ${scheme}`, 'color colour scheme', { scheme }),
    ),
    ...ACCENT_COLORS.map((accent) => appearanceCommand(`Accent: ${accent}`, 'color colour', { accent })),
    ...DENSITIES.map((density) => appearanceCommand(`Density: ${density}`, 'spacing', { density })),
    ...getNotificationCommands(),
    createCommand('Sign out', 'Account', 'log out', () => void signOut()),
  ]
}
