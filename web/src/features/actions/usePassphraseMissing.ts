import { useQuery } from '@tanstack/react-query'
import { getPassphraseStatus } from '../safety/api.ts'

export const NO_PASSPHRASE =
  'No approval passphrase is set. An administrator can set one under Settings → Safety.'

/** A dry run assumes that an approval passphrase is set, but the gate refuses the real call without one. */
export function usePassphraseMissing(enabled: boolean): boolean {
  const { data } = useQuery({ queryKey: ['passphrase'], queryFn: getPassphraseStatus, enabled, staleTime: 0 })
  return enabled && data?.set === false
}
