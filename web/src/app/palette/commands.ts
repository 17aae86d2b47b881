import { signOut } from '../../features/auth/session.ts'
import { ACCENT_COLORS, DENSITIES, type Layout, THEME_MODES, resetLayout, COLOR_SCHEMES, useLayoutStore } from '../../features/appearance/layoutStore.ts'
import { canNotify, setBrowserNotificationsEnabled, useBrowserNotificationStore } from '../../lib/browserNotifications.ts'
import { setOverlay } from '../overlayStore.ts'

export interface PaletteCommand {
  readonly title: string
  readonly about: string
  readonly words: string
  readonly run: () => void
}

const command = (title: string, about: string, words: string, run: () => void): PaletteCommand => ({
  title,
  about,
  words,
  run,
})

const set = (change: Partial<Layout>) => () => useLayoutStore.setState(change)

/** What the palette can do, besides going somewhere. */
export function getPaletteCommands(): readonly PaletteCommand[] {
  const look = 'look appearance settings'
  const { wanted } = useBrowserNotificationStore.getState()
  return [
    command('Keyboard shortcuts', 'help', 'keys hotkeys', () => setOverlay('keys')),
    ...THEME_MODES.map((mode) => command(`Look: ${mode}`, 'appearance', `${look} mode`, set({ mode }))),
    ...COLOR_SCHEMES.map((scheme) =>
      command(`Theme: ${scheme}`, 'appearance', `${look} colour scheme`, set({ scheme })),
    ),
    ...ACCENT_COLORS.map((accent) => command(`Accent: ${accent}`, 'appearance', `${look} colour`, set({ accent }))),
    ...DENSITIES.map((density) =>
      command(`Density: ${density}`, 'appearance', `${look} spacing`, set({ density })),
    ),
    command('Put all panels back', 'layout', 'reset arrange default', resetLayout),
    ...(canNotify()
      ? [
          command(
            wanted ? 'Turn browser notifications off' : 'Turn browser notifications on',
            'notifications',
            'alerts desktop',
            () => void setBrowserNotificationsEnabled(!wanted),
          ),
        ]
      : []),
    command('Sign out', 'account', 'log out leave', () => void signOut()),
  ]
}
