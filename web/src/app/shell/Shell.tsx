import { lazy, type MouseEvent, type ReactNode, Suspense, useLayoutEffect, useRef } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { ErrorBoundary } from '../../components/status/ErrorBoundary.tsx'
import { useClusterStore } from '../../features/clusters/store.ts'
import { useTerminalStore } from '../../features/terminal/store.ts'
import { observePageWidth } from '../../hooks/usePageWidth.ts'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { closeAssistant, useAssistantStore } from '../overlayStore.ts'
import { getScopedPage, useScope } from '../routing/scope.ts'
import { usePreloadPages } from '../routing/usePreloadPages.ts'
import ActionHost from './ActionHost.tsx'
import { getAssistantContext } from './assistantContext.ts'
import { Header } from './Header.tsx'
import { Navigation } from './Navigation.tsx'
import { Overlays } from './Overlays.tsx'
import { StatusBanners } from './StatusBanners.tsx'
import { useScopeStatus } from './useScopeStatus.ts'

const Tray = lazy(() => import('./Tray.tsx'))
const TerminalDock = lazy(() => import('../../features/terminal/TerminalDock.tsx'))
const AssistantDrawer = lazy(() => import('../../features/chat/AssistantDrawer.tsx'))

const OUTDATED_STATUSES = new Set(['paused', 'stale', 'unreachable', 'reconnecting'])

export function Shell({ children }: { readonly children: ReactNode }) {
  const scope = useScope()
  const status = useScopeStatus(scope)
  const page = usePathname(({ path }) => getScopedPage(path))
  const assistantOpen = useAssistantStore((state) => state.open)
  const hasTerminals = useTerminalStore(({ all }) => all.length > 0)
  const main = useRef<HTMLElement>(null)
  useLayoutEffect(() => (main.current ? observePageWidth(main.current) : undefined), [])
  usePreloadPages(useConnectionStore((connection) => connection.status === 'connected'))
  // With all clusters on the page, only a lost server connection affects all of the data.
  const outdated = scope === '' ? status === 'reconnecting' : OUTDATED_STATUSES.has(status)
  const skipToContent = (event: MouseEvent) => {
    event.preventDefault()
    main.current?.focus()
  }
  return (
    <div className="shell" data-live={status} data-assistant={assistantOpen}>
      {/* biome-ignore lint/a11y/useValidAnchor: a skip link that must not add a history entry */}
      <a className="skip-link" href="#content" onClick={skipToContent}>
        Skip to content
      </a>
      <Header />
      <Navigation />
      <div className="shell-body">
        <StatusBanners />
        <main
          ref={main}
          id="content"
          className="shell-content"
          tabIndex={-1}
          data-page={page}
          data-outdated={page !== null && outdated}
        >
          {children}
        </main>
      </div>
      {assistantOpen && <Assistant scope={scope} />}
      <Overlays />
      <OptionalPart name="The action dialog">
        <ActionHost />
      </OptionalPart>
      <OptionalPart name="The task tray">
        <Tray />
      </OptionalPart>
      {hasTerminals && (
        <OptionalPart name="The terminal">
          <TerminalDock />
        </OptionalPart>
      )}
    </div>
  )
}

/** A part of the shell that must not take the page down if it fails to load. */
const OptionalPart = ({ name, children }: { readonly name: string; readonly children: ReactNode }) => (
  <ErrorBoundary name={name} fallback={null}>
    <Suspense fallback={null}>{children}</Suspense>
  </ErrorBoundary>
)

function Assistant({ scope }: { readonly scope: string }) {
  const path = usePathname((location) => location.path)
  const context = useClusterStore(
    useShallow(({ clusters }) => getAssistantContext(path, scope, clusters[scope])),
  )
  return (
    <OptionalPart name="The assistant">
      <AssistantDrawer context={context} onClose={closeAssistant} />
    </OptionalPart>
  )
}
