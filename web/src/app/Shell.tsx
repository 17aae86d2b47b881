import { lazy, Suspense, useEffect } from 'react'
import { useToolRunStore } from '../features/actions/store.ts'
import { useClusterKey } from '../features/clusters/store.ts'
import { useLayoutStore } from '../features/appearance/layoutStore.ts'
import { useLiveStatus } from '../features/clusters/liveStatus.ts'
import { navigate, useLocation } from '../lib/navigation.ts'
import { useAnnouncerStore } from '../lib/announcerStore.ts'
import { useTerminalStore } from '../features/terminal/store.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { StatusBanners } from './StatusBanners.tsx'
import { BottomNav } from './BottomNav.tsx'
import { MainContent } from './MainContent.tsx'
import { PanelColumn, useColumnPanels, useMobileSection } from './PanelColumn.tsx'
import { Header } from './Header.tsx'
import { Overlays } from './Overlays.tsx'

const Toasts = lazy(() => import('./Toasts.tsx'))
const Dock = lazy(() => import('../features/terminal/TerminalDock.tsx'))
const Question = lazy(() => import('../features/actions/ActionDialogHost.tsx'))

export function Shell() {
  const path = useLocation((location) => location.path)
  const key = useClusterKey()
  const live = useLiveStatus()
  const left = useColumnPanels('left')
  const right = useColumnPanels('right')
  const chosen = useMobileSection()
  // Panels of a cluster that is not there would seem to load for ever.
  const nothing = live === 'idle'
  const section = nothing ? 'centre' : chosen

  useEffect(() => {
    if (key !== null && path === '/') {
      navigate(`/c/${encodeURIComponent(key)}`, true)
    }
  }, [key, path])

  // Whoever goes somewhere wants to see it, on a narrow screen too.
  useEffect(() => useLocation.subscribe(() => useLayoutStore.setState({ section: 'centre' })), [])

  return (
    <div className="shell" data-live={live} data-section={section} data-left={left.length > 0 && !nothing}>
      <a className="skip" href="#centre">
        Skip to the content
      </a>
      <Header />
      <StatusBanners />
      <main className="body">
        {!nothing && <PanelColumn slot="left" label="Inventory" className="column-left" />}
        <div className="middle" data-right={right.length > 0 && !nothing}>
          <MainContent />
          {!nothing && <PanelColumn slot="right" label="Activity" className="column-right" />}
        </div>
      </main>
      <BottomNav nothing={nothing} />
      <Overlays />
      <ErrorBoundary name="Messages" fallback={null}>
        <Suspense fallback={null}>
          <Toasts />
        </Suspense>
      </ErrorBoundary>
      <Asked />
      <Terminals />
      <Spoken />
    </div>
  )
}

function Asked() {
  const asked = useToolRunStore((acts) => acts.dialog !== null)
  return (
    asked && (
      <ErrorBoundary name="The question" fallback={null}>
        <Suspense fallback={null}>
          <Question />
        </Suspense>
      </ErrorBoundary>
    )
  )
}

function Terminals() {
  const any = useTerminalStore(({ all }) => all.length > 0)
  return (
    any && (
      <ErrorBoundary name="The terminals" fallback={null}>
        <Suspense fallback={null}>
          <Dock />
        </Suspense>
      </ErrorBoundary>
    )
  )
}

const Spoken = () => (
  <p className="sr-only" role="status">
    {useAnnouncerStore((state) => state.message)}
  </p>
)
