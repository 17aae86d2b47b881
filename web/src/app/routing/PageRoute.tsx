import { Link, useParams } from '@tanstack/react-router'
import { Server, ShieldAlert } from 'lucide-react'
import { Suspense, useEffect, useMemo } from 'react'
import { Page } from '../../components/layout/Page.tsx'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { ErrorBoundary } from '../../components/status/ErrorBoundary.tsx'
import { NotFound } from '../../components/status/NotFound.tsx'
import { Loading } from '../../components/status/Notice.tsx'
import { type AccountRole, useHasRole } from '../../features/auth/store.ts'
import { useClusterListStore, useUnknownClusterKey } from '../../features/clusters/clusterListStore.ts'
import { useClusterKey } from '../../features/clusters/store.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import type { PageDefinition } from './pages.ts'

/** These parameters select a part of a page. A change of any other parameter remounts the page. */
const SECTION_PARAMS = new Set(['tab', 'section', 'step'])

const useHasNoClusters = () => useClusterListStore(({ list }) => list?.length === 0)

/** Renders a page with its route parameters, or explains why it is unavailable. */
export function PageRoute({ page }: { readonly page: PageDefinition }) {
  const routeParams: Readonly<Record<string, string | undefined>> = useParams({ strict: false })
  const params = useMemo(
    () => Object.fromEntries(Object.entries(routeParams).filter(([, value]) => value !== undefined)),
    [routeParams],
  ) as PageProps['params']
  const allowed = useHasRole(page.role)
  const hasNoClusters = useHasNoClusters()
  const unknownCluster = useUnknownClusterKey()
  if (page.role && !allowed) {
    return <AccessDenied requiredRole={page.role} />
  }
  if (page.needsCluster && hasNoClusters) {
    return <NoClusters />
  }
  if (unknownCluster !== null && unknownCluster === params.cluster) {
    return <UnknownCluster name={unknownCluster} />
  }
  const identity = Object.entries(params).filter(([name]) => !SECTION_PARAMS.has(name))
  return (
    <ErrorBoundary key={JSON.stringify(identity)} name="This page" resetKey={JSON.stringify(params)}>
      <Suspense fallback={<Loading subject="the page" />}>
        <page.component cluster={params.cluster ?? ''} params={params} />
      </Suspense>
    </ErrorBoundary>
  )
}

/** `/` opens the overview of the cluster that was last viewed, or of the first cluster. */
export function DefaultClusterRedirect() {
  const currentKey = useClusterKey()
  const pausedKey = useClusterListStore(({ list }) =>
    list?.every(({ paused }) => paused) ? list[0]?.key : undefined,
  )
  const hasNoClusters = useHasNoClusters()
  const isAtRoot = usePathname(({ path }) => path === '/')
  const cluster = currentKey ?? pausedKey
  useEffect(() => {
    if (isAtRoot && cluster !== undefined) {
      navigate(scopedPath(cluster, 'overview'), true)
    }
  }, [isAtRoot, cluster])
  return hasNoClusters ? <NoClusters /> : <Loading subject="the overview" />
}

export function PageNotFound() {
  const unknownCluster = useUnknownClusterKey()
  if (unknownCluster !== null) {
    return <UnknownCluster name={unknownCluster} />
  }
  return (
    <Page title="Not found">
      <NotFound subject="page" href="/" />
    </Page>
  )
}

const UnknownCluster = ({ name }: { readonly name: string }) => (
  <Page title="Not found">
    <NotFound subject="cluster" href="/">
      <p>No cluster with the ID “{name}” is connected.</p>
    </NotFound>
  </Page>
)

function NoClusters() {
  const isAdmin = useHasRole('admin')
  const connectLink = (
    <Link className="btn btn-strong" to="/settings/clusters">
      Connect a cluster
    </Link>
  )
  return (
    <Page title="No clusters">
      <EmptyState
        title="Jarvis is not monitoring any cluster"
        icon={<Server size={28} />}
        action={isAdmin && connectLink}
      >
        {isAdmin
          ? 'Connect a Proxmox VE cluster, or start a demo cluster.'
          : 'Ask an administrator to connect one.'}
      </EmptyState>
    </Page>
  )
}

const AccessDenied = ({ requiredRole }: { readonly requiredRole: AccountRole }) => (
  <Page title="Access denied">
    <EmptyState
      title={`This page requires the ${requiredRole} role`}
      icon={<ShieldAlert size={28} />}
      action={
        <Link className="btn" to="/">
          Go to the overview
        </Link>
      }
    />
  </Page>
)
