import { Link } from '@tanstack/react-router'
import { deletedGuestsPath } from '../../../lib/routing/paths.ts'
import { useDeletedGuests } from './useDeletedGuests.ts'

/** Hidden until a guest has been deleted. */
export function DeletedGuestsLink({ cluster }: { readonly cluster: string }) {
  const { data } = useDeletedGuests(cluster, false)
  const path = deletedGuestsPath(cluster)
  return (
    Boolean(data?.items.length) && (
      <Link className="btn btn-bare" to={path} href={path}>
        Recently deleted
      </Link>
    )
  )
}
