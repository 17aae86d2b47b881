import { type DragEvent, type ReactNode, useState } from 'react'
import { arrangePanels, movePanel } from '../features/appearance/panelOrder.ts'
import { type PanelSlot, useLayoutStore } from '../features/appearance/layoutStore.ts'
import { hasRole, useSessionStore } from '../features/auth/store.ts'
import { PanelFrame } from './PanelFrame.tsx'
import type { PanelDefinition } from './panelDefinition.ts'
import { panels } from './panels.ts'

/** What is being dragged here; of other drags the page takes no notice. */
export const PANEL_DRAG_TYPE = 'application/x-jarvis-panel'

const byId = new Map(panels.map((panel) => [panel.id, panel]))

/** The panels of a column as the user put them. */
export function useColumnPanels(slot: PanelSlot): readonly PanelDefinition[] {
  const columns = useLayoutStore((layout) => layout.columns)
  const role = useSessionStore((session) => session.role)
  return arrangePanels(panels, columns)[slot].flatMap((id) => {
    const panel = byId.get(id)
    return panel && hasRole(role, panel.role) ? [panel] : []
  })
}

/** What a narrow screen shows; a panel that has left the column cannot be it. */
export function useMobileSection(): string {
  const left = useColumnPanels('left')
  const section = useLayoutStore((layout) => layout.section)
  return left.some((panel) => panel.id === section) ? section : 'centre'
}

const frames = (column: Element) => [...column.querySelectorAll<HTMLElement>(':scope > .panel')]

/** The panel above whose middle the pointer is. */
const under = (event: DragEvent) =>
  frames(event.currentTarget).find((frame) => {
    const { top, height } = frame.getBoundingClientRect()
    return event.clientY < top + height / 2
  })?.dataset.panel ?? null

interface Props {
  readonly slot: PanelSlot
  readonly label: string
  readonly className: string
  readonly children?: ReactNode
}

export function PanelColumn({ slot, label, className, children }: Props) {
  const shown = useColumnPanels(slot)
  const [over, setOver] = useState<string | null>(null)
  const takes = (event: DragEvent) => event.dataTransfer.types.includes(PANEL_DRAG_TYPE)
  return (
    <section
      className={`column ${className}`}
      aria-label={label}
      data-over={over === '' ? 'foot' : undefined}
      onDragOver={(event) => {
        if (!takes(event)) {
          return
        }
        event.preventDefault()
        setOver(under(event) ?? '')
      }}
      onDragLeave={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget as Node | null)) {
          setOver(null)
        }
      }}
      onDrop={(event) => {
        if (!takes(event)) {
          return
        }
        event.preventDefault()
        setOver(null)
        movePanel(panels, event.dataTransfer.getData(PANEL_DRAG_TYPE), slot, under(event))
      }}
    >
      {shown.map((panel) => (
        <PanelFrame key={panel.id} panel={panel} slot={slot} target={over === panel.id} />
      ))}
      {children}
    </section>
  )
}
