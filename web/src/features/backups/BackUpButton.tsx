import type { ReactNode } from 'react'
import { ActionButton } from '../actions/buttons/ActionButton.tsx'
import { useClusterStore } from '../clusters/store.ts'

interface Props {
  readonly cluster: string
  readonly vmid: number
  readonly children?: ReactNode
}

export function BackUpButton({ cluster, vmid, children = 'Back up now…' }: Props) {
  const disabledReason = useClusterStore(({ clusters }) => {
    const state = clusters[cluster]
    const node = state?.guests.get(vmid)?.node
    return node && state?.nodes.get(node)?.status === 'offline' ? `Node ${node} is offline.` : undefined
  })
  return (
    <ActionButton
      cluster={cluster}
      dialog={{ kind: 'backup', cluster, vmid }}
      disabledReason={disabledReason}
    >
      {children}
    </ActionButton>
  )
}
