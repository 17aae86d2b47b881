import { ActionButton } from '../actions/buttons/ActionButton.tsx'

interface Props {
  readonly cluster: string
  readonly volume: string
  readonly isProtected: boolean
}

/** Protects a backup from pruning and deletion, or removes the protection. */
export function ProtectBackupButton({ cluster, volume, isProtected }: Props) {
  const args = { volume, cluster }
  const request = isProtected
    ? {
        title: `Remove the protection from ${volume}`,
        tool: 'unprotect_backup',
        args,
        confirmLabel: 'Remove protection',
      }
    : { title: `Protect backup ${volume}`, tool: 'protect_backup', args }
  return (
    <ActionButton cluster={cluster} request={request}>
      {isProtected ? 'Remove protection' : 'Protect backup'}
    </ActionButton>
  )
}
