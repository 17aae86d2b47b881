import { type KeyboardEvent, Suspense, useState } from 'react'
import { useClusterListStore } from '../features/clusters/clusterListStore.ts'
import { type PanelSlot, togglePanelCollapsed, useLayoutStore } from '../features/appearance/layoutStore.ts'
import { useLiveStatus } from '../features/clusters/liveStatus.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { Loading, Notice } from '../components/Notice.tsx'
import { PANEL_DRAG_TYPE } from './PanelColumn.tsx'
import { movePanelToSlot, movePanelBy, PanelMenu } from './PanelMenu.tsx'
import type { PanelDefinition } from './panelDefinition.ts'
import { useStaggeredMount } from './useStaggeredMount.ts'

const none = () => null

interface Props {
  readonly panel: PanelDefinition
  readonly slot: PanelSlot
  /** True when what is being dragged would come to stand above it. */
  readonly target: boolean
}

const moves: Readonly<Record<string, (panel: PanelDefinition, slot: PanelSlot) => void>> = {
  ArrowUp: (panel) => movePanelBy(panel, -1),
  ArrowDown: (panel) => movePanelBy(panel, 1),
  ArrowLeft: (panel, slot) => slot === 'right' && movePanelToSlot(panel, 'left'),
  ArrowRight: (panel, slot) => slot === 'left' && movePanelToSlot(panel, 'right'),
}

export function PanelFrame({ panel, slot, target }: Props) {
  const collapsed = useLayoutStore((layout) => layout.collapsed[panel.id] ?? false)
  const shown = useLayoutStore((layout) => layout.section === panel.id)
  const nothing = useClusterListStore(({ list }) => list?.length === 0)
  const come = useStaggeredMount(panel.id, useLiveStatus() !== 'connecting')
  const [dragged, setDragged] = useState(false)
  const body = `panel-${panel.id}`
  const loading = <Loading subject={panel.title.toLowerCase()} />
  const press = (event: KeyboardEvent) => {
    const move = event.altKey && event.shiftKey ? moves[event.key] : undefined
    if (!move) {
      return
    }
    event.preventDefault()
    move(panel, slot)
  }
  return (
    <section
      className={`panel panel-${panel.id}`}
      data-panel={panel.id}
      data-collapsed={collapsed}
      data-shown={shown}
      data-target={target}
      data-dragged={dragged}
      aria-label={panel.title}
    >
      <div className="panel-head">
        <h2
          draggable
          onDragStart={(event) => {
            event.dataTransfer.setData(PANEL_DRAG_TYPE, panel.id)
            event.dataTransfer.effectAllowed = 'move'
            setDragged(true)
          }}
          onDragEnd={() => setDragged(false)}
        >
          <button
            type="button"
            aria-expanded={!collapsed}
            aria-controls={body}
            onClick={() => togglePanelCollapsed(panel.id)}
            onKeyDown={press}
          >
            <svg className="panel-caret" viewBox="0 0 10 10" aria-hidden="true">
              <path d="M2 3.5l3 3l3-3" fill="none" stroke="currentColor" strokeWidth="1.5" />
            </svg>
            {panel.title}
            <Count of={panel} />
          </button>
        </h2>
        <PanelMenu panel={panel} slot={slot} />
      </div>
      <div className="panel-body" id={body} hidden={collapsed} tabIndex={panel.scrolls ? 0 : undefined}>
        {!collapsed && (
          <ErrorBoundary name={panel.title}>
            <Suspense fallback={loading}>
              {nothing ? <Notice title="Nothing is being watched" /> : come ? <panel.view /> : loading}
            </Suspense>
          </ErrorBoundary>
        )}
      </div>
    </section>
  )
}

function Count({ of }: { of: PanelDefinition }) {
  const useCount = of.useCount ?? none
  const count = useCount()
  return count === null ? null : <span className="panel-count">{count.toLocaleString('en')}</span>
}
