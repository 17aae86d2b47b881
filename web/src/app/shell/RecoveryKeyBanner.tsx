import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { recoveryKeyQuery } from '../../features/recovery-key/api.ts'
import { Banner } from './Banner.tsx'

/** Reminds administrators until one of them confirms that the recovery key is stored. */
export default function RecoveryKeyBanner() {
  const { data } = useQuery(recoveryKeyQuery)
  if (!data?.needsReminder) {
    return null
  }
  return (
    <Banner
      tone="warn"
      title="The recovery key is not stored yet."
      action={
        <Link className="btn btn-small" to="/settings/recovery-key">
          Store key
        </Link>
      }
    >
      If this machine is lost, backups of Jarvis need it.
    </Banner>
  )
}
