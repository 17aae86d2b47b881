import { useShallow } from 'zustand/react/shallow'
import { Select } from '../../../../components/forms/Select.tsx'
import { useClusterStore } from '../../../../features/clusters/store.ts'
import { TargetSelect } from '../../../../features/problems/TargetSelect.tsx'

export interface Scope {
  readonly cluster: string
  /** Empty if no target is selected. */
  readonly target: string
}

interface Props {
  readonly scope: Scope
  readonly emptyLabel: string
  readonly prefix?: string
  readonly onChange: (scope: Scope) => void
}

export const getDefaultScope = (): Scope => ({
  cluster: Object.keys(useClusterStore.getState().clusters)[0] ?? '',
  target: '',
})

/** Picks a cluster and, optionally, a target in it. */
export function ScopeFields({ scope, emptyLabel, prefix = '', onChange }: Props) {
  const names = useClusterStore(
    useShallow(({ clusters }) =>
      Object.fromEntries(Object.values(clusters).map(({ key, header }) => [key, header.name])),
    ),
  )
  return (
    <div className="field-row">
      <Select
        label="Cluster"
        value={scope.cluster}
        options={Object.entries(names)}
        onChange={(cluster) => onChange({ cluster, target: '' })}
      />
      <TargetSelect
        key={scope.cluster}
        cluster={scope.cluster}
        value={scope.target}
        emptyLabel={emptyLabel}
        prefix={prefix}
        onChange={(target) => onChange({ ...scope, target })}
      />
    </div>
  )
}
