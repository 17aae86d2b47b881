import { Plus } from 'lucide-react'
import { useClusterStore } from '../../clusters/store.ts'
import { ActionButton } from './ActionButton.tsx'

interface Props {
  /** Empty for "All clusters": the dialog then asks for the cluster. */
  readonly cluster: string
  readonly node?: string | undefined
}

export function CreateButtons({ cluster, node }: Props) {
  const hasClusters = useClusterStore(({ clusters }) => Object.keys(clusters).length > 0)
  if (!hasClusters) {
    return null
  }
  return (
    <>
      <ActionButton cluster={cluster} dialog={{ kind: 'createVm', cluster, node }}>
        <Plus size={14} /> Create VM…
      </ActionButton>
      <ActionButton cluster={cluster} dialog={{ kind: 'createContainer', cluster, node }}>
        <Plus size={14} /> Create container…
      </ActionButton>
    </>
  )
}
