import { ActionButton } from '../actions/ActionButton.tsx'

export function BackUpButton({ cluster, vmid }: { readonly cluster: string; readonly vmid: number }) {
  return (
    <ActionButton cluster={cluster} dialog={{ kind: 'backup', cluster, vmid }}>
      Back up now…
    </ActionButton>
  )
}
