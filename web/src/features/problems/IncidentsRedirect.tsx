import { Navigate } from '@tanstack/react-router'
import { useState } from 'react'
import { useQueryParams } from '../../hooks/useQueryParams.ts'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { problemPath } from './problemDisplay.ts'

/** Opens the problem that an `/incidents` URL names. Notifications and bookmarks contain these URLs. */
export default function IncidentsRedirect({ cluster, params }: PageProps) {
  const [{ alert }] = useQueryParams()
  // Read once, because the query string changes before this page is replaced.
  const [id] = useState(params.id ?? alert)
  return <Navigate to={id ? problemPath({ cluster, id }) : scopedPath(cluster, 'problems')} replace />
}
