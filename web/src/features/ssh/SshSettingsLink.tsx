import { Link } from '@tanstack/react-router'
import type { CauseCode } from '../../contract/rest.gen.ts'
import { getCause } from '../../lib/api/http.ts'
import { buildPath } from '../../lib/routing/urlPath.ts'
import { useHasRole } from '../auth/store.ts'

const SSH_CAUSES = new Set<CauseCode | null>(['sshNotSetUp', 'sshUnreachable', 'sshRejected'])

/** Links an admin to the SSH settings if the error is about SSH. */
export function SshSettingsLink({ error }: { readonly error: unknown }) {
  const isAdmin = useHasRole('admin')
  if (!isAdmin || !SSH_CAUSES.has(getCause(error))) {
    return null
  }
  return (
    <Link className="link" to={buildPath('settings', 'ssh')}>
      Open SSH settings
    </Link>
  )
}
