import { Suspense, useEffect, useRef } from 'react'
import { buildPath as toPath } from '../lib/urlPath.ts'
import { clusterKeyFromPath, useClusterKey } from '../features/clusters/store.ts'
import { useClusterListStore, useUnknownClusterKey } from '../features/clusters/clusterListStore.ts'
import { useLocation } from '../lib/navigation.ts'
import { type Role, useHasRole } from '../features/auth/store.ts'
import { ErrorBoundary } from '../components/ErrorBoundary.tsx'
import { NotFound } from '../components/NotFound.tsx'
import { Loading, Notice } from '../components/Notice.tsx'
import { PanelColumn } from './PanelColumn.tsx'
import { findPage, getDefaultPath, tabPages } from './pages.ts'

export function MainContent() {
  const path = useLocation((location) => location.path)
  const key = useClusterKey()
  const stranger = useUnknownClusterKey()
  const found = findPage(path)
  return (
    <div className="centre" id="centre" tabIndex={-1}>
      {key !== null && stranger === null && (
        <Tabs cluster={key} path={path} detail={found && !found.page.tab ? found.page.title : null} />
      )}
      <ErrorBoundary key={path} name="This page">
        <Suspense fallback={<Loading subject="the page" />}>
          <Content path={path} />
        </Suspense>
      </ErrorBoundary>
    </div>
  )
}

function Content({ path }: { path: string }) {
  const named = clusterKeyFromPath(path)
  const stranger = useUnknownClusterKey()
  const nothing = useClusterListStore(({ list }) => list?.length === 0)
  const found = findPage(path)
  const may = useHasRole(found?.page.role)
  if (nothing && found?.page.scope !== 'app') {
    return <Nothing />
  }
  if (stranger !== null) {
    return (
      <NotFound subject="cluster" href="/" linkLabel="the first cluster">
        <p>“{stranger}” is not among the clusters that this server watches.</p>
      </NotFound>
    )
  }
  if (found && !may) {
    return <Refused role={found.page.role ?? 'admin'} />
  }
  if (found) {
    return <found.page.view cluster={found.cluster} params={found.params} />
  }
  if (path !== '/' && (named === null || path.split('/').filter(Boolean).length > 2)) {
    return <NotFound subject="page" href={named === null ? '/' : toPath('c', named)} />
  }
  return <PanelColumn slot="centre" label="Overview" className="overview" />
}

function Nothing() {
  const admin = useHasRole('admin')
  return (
    <Notice title="Nothing is being watched">
      {admin ? (
        <>
          <p>Connect a Proxmox VE cluster, or start a simulated one to look around.</p>
          <a className="btn btn-strong" href="/settings/clusters">
            Connect a cluster
          </a>
        </>
      ) : (
        <p>An administrator can connect a cluster.</p>
      )}
    </Notice>
  )
}

const Refused = ({ role }: { role: Role }) => (
  <Notice title="Not for this account" tone="warn">
    <p>This page is for accounts with the role {role}.</p>
    <a className="btn" href="/">
      To the overview
    </a>
  </Notice>
)

function Tabs({ cluster, path, detail }: { cluster: string; path: string; detail: string | null }) {
  const home = toPath('c', cluster)
  const here = findPage(path)?.page
  const row = useRef<HTMLElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another path has another tab
  useEffect(() => {
    const tab = row.current?.querySelector<HTMLElement>('[aria-current]')
    if (row.current && tab) {
      row.current.scrollLeft = tab.offsetLeft - row.current.offsetLeft - tab.offsetWidth / 2
    }
  }, [path])
  const entries = [
    { title: 'Overview', href: home, current: path === home },
    ...tabPages.map((page) => ({
      title: page.title,
      href: page.scope === 'app' ? getDefaultPath(page) : home + getDefaultPath(page),
      current: here === page,
    })),
  ]
  return (
    <nav ref={row} className="tabs" aria-label="Views">
      {entries.map(({ title, href, current }) => (
        <a key={href} href={href} aria-current={current ? 'page' : undefined}>
          {title}
        </a>
      ))}
      {detail && (
        <span className="tab-detail" aria-current="page">
          {detail}
        </span>
      )}
    </nav>
  )
}
