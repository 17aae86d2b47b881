import { Link } from '@tanstack/react-router'
import { EmptyState } from '../../components/status/EmptyState.tsx'
import { useHasRole } from '../auth/store.ts'

/** The empty state of a panel that has one entry per cluster. */
export function NoClusters() {
  const link = useHasRole('admin') && (
    <Link className="btn" to="/settings/clusters">
      Open cluster settings
    </Link>
  )
  return <EmptyState title="No cluster connected" action={link} />
}
