import { Link } from '@tanstack/react-router'
import { describeError } from '../../lib/api/errors.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'

/** Links an admin to the SSH settings if the error is about SSH. */
export function SshSettingsLink({ error }: { readonly error: unknown }) {
  const isAdmin = useHasRole('admin')
  if (!isAdmin || !describeError(error).message.includes('SSH')) {
    return null
  }
  return (
    <Link className="link" to={buildPath('settings', 'ssh')}>
      Open SSH settings
    </Link>
  )
}
