import { flushSync } from 'react-dom'
import { arrangePanels, movePanel, shiftPanel } from '../features/appearance/panelOrder.ts'
import { resetLayout, type PanelSlot, useLayoutStore } from '../features/appearance/layoutStore.ts'
import { announceToScreenReader } from '../lib/announcerStore.ts'
import { Popover } from '../components/Popover.tsx'
import type { PanelDefinition } from './panelDefinition.ts'
import { panels } from './panels.ts'

const sides = { left: 'right', right: 'left' } as const

/** Does it, then has the focus where the panel went and says where that is. */
function move(panel: PanelDefinition, work: () => void): void {
  flushSync(work)
  document.querySelector<HTMLElement>(`.panel-${panel.id} .panel-head button`)?.focus()
  const columns = arrangePanels(panels, useLayoutStore.getState().columns)
  for (const [slot, ids] of Object.entries(columns)) {
    const at = ids.indexOf(panel.id)
    if (at >= 0) {
      announceToScreenReader(`${panel.title}: place ${at + 1} of ${ids.length}, ${slot} column`)
    }
  }
}

export const movePanelBy = (panel: PanelDefinition, by: -1 | 1): void => move(panel, () => shiftPanel(panels, panel.id, by))

export const movePanelToSlot = (panel: PanelDefinition, slot: PanelSlot): void => {
  if (slot !== 'centre') {
    move(panel, () => movePanel(panels, panel.id, slot, null))
  }
}

export function PanelMenu({ panel, slot }: { panel: PanelDefinition; slot: PanelSlot }) {
  const ids = arrangePanels(
    panels,
    useLayoutStore((layout) => layout.columns),
  )[slot]
  const at = ids.indexOf(panel.id)
  const item = (words: string, run: () => void, disabled = false) => (
    <li>
      <button type="button" className="menu-item" disabled={disabled} onClick={run}>
        {words}
      </button>
    </li>
  )
  return (
    <Popover
      label={`Arrange ${panel.title}`}
      className="panel-more"
      face={
        <svg viewBox="0 0 10 10" aria-hidden="true" fill="currentColor">
          <circle cx="5" cy="1.5" r="1" />
          <circle cx="5" cy="5" r="1" />
          <circle cx="5" cy="8.5" r="1" />
        </svg>
      }
    >
      <ul>
        {item('Move up', () => movePanelBy(panel, -1), at === 0)}
        {item('Move down', () => movePanelBy(panel, 1), at === ids.length - 1)}
        {slot !== 'centre' && item(`To the ${sides[slot]} column`, () => movePanelToSlot(panel, sides[slot]))}
        {item('Put all panels back', resetLayout)}
      </ul>
    </Popover>
  )
}
