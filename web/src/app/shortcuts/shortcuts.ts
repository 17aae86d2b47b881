import { flushSync } from 'react-dom'
import type { AccountRole } from '../../features/auth/store.ts'
import { getCurrentClusterKey, useClusterStore } from '../../features/clusters/store.ts'
import { focusWhenPresent } from '../../lib/browser/focusWhenPresent.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { setOverlay, toggleAssistant } from '../overlayStore.ts'
import {
  allDestinations,
  type Destination,
  destinations,
  getDestinationPath,
} from '../routing/destinations.ts'
import { getScope, getScopedPage } from '../routing/scope.ts'
import { focusAdjacentRow, openRowMenu } from './tableNavigation.ts'

export const SHORTCUT_GROUPS = ['General', 'Go to', 'Tables'] as const

export interface Shortcut {
  /** Keys that are pressed one after another, separated by a space. */
  readonly keys: string
  readonly title: string
  /** Shortcuts in the group "Tables" apply only while the focus is in a table row. */
  readonly group: (typeof SHORTCUT_GROUPS)[number]
  readonly role?: AccountRole | undefined
  /** Missing if the focused element handles the key itself. */
  readonly run?: () => void
}

export const PALETTE_KEY_LABEL = /mac|iphone|ipad/i.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K'

/** Renders synchronously, so that the next key already goes to the palette's input. */
export const openPalette = (): void => flushSync(() => setOverlay('palette'))

const goTo = (destination: Destination) => navigate(getDestinationPath(destination, getScope()))

function switchCluster(step: 1 | -1): void {
  const keys = Object.keys(useClusterStore.getState().clusters).sort()
  const index = keys.indexOf(getCurrentClusterKey() ?? '')
  const next = keys[(index + step + keys.length) % keys.length]
  if (next !== undefined) {
    navigate(scopedPath(next, getScopedPage(usePathname.getState().path) ?? 'overview'))
  }
}

function searchGuests(): void {
  // On the Guests page, navigating would clear the filters in the URL.
  if (!usePathname.getState().path.endsWith('/guests')) {
    goTo(destinations.guests)
  }
  focusWhenPresent('[data-page="guests"] input[type="search"]')
}

const openApprovals = () => document.querySelector<HTMLElement>('.header-approvals button')?.click()

const pageShortcuts = allDestinations
  .filter(({ key }) => key !== undefined)
  .map(
    (destination): Shortcut => ({
      keys: `g ${destination.key}`,
      title: destination.title,
      group: 'Go to',
      role: destination.role,
      run: () => goTo(destination),
    }),
  )

/** The key handler and the help dialog both use this list. */
export const shortcuts: readonly Shortcut[] = [
  { keys: 'Ctrl+k', title: 'Open the command palette', group: 'General' },
  { keys: '?', title: 'Show keyboard shortcuts', group: 'General', run: () => setOverlay('shortcuts') },
  { keys: '/', title: 'Search guests', group: 'General', run: searchGuests },
  { keys: '.', title: 'Toggle the assistant', group: 'General', run: toggleAssistant },
  { keys: '[', title: 'Previous cluster', group: 'General', run: () => switchCluster(-1) },
  { keys: ']', title: 'Next cluster', group: 'General', run: () => switchCluster(1) },
  { keys: 'Shift+F6', title: 'Leave the terminal', group: 'General' },
  { keys: 'Escape', title: 'Close a dialog or menu', group: 'General' },
  ...pageShortcuts,
  { keys: 'g f', title: 'Event feed', group: 'Go to', run: () => goTo(destinations.activity) },
  { keys: 'g a', title: 'Approvals', group: 'Go to', role: 'operator', run: openApprovals },
  { keys: 'g r', title: 'Terminals', group: 'Go to', role: 'operator', run: () => setOverlay('terminals') },
  {
    keys: 'ArrowDown',
    title: 'Next row',
    group: 'Tables',
    run: () => focusAdjacentRow('nextElementSibling'),
  },
  {
    keys: 'ArrowUp',
    title: 'Previous row',
    group: 'Tables',
    run: () => focusAdjacentRow('previousElementSibling'),
  },
  { keys: 'Enter', title: 'Open the row', group: 'Tables' },
  { keys: 'a', title: 'Open the row’s actions', group: 'Tables', run: openRowMenu },
]
