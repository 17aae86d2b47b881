import { useEffect, useRef } from 'react'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { useDraft } from '../../auth/useDraft.ts'
import { AddressStage } from './AddressStage.tsx'
import { type ConnectionDraft, emptyConnectionDraft } from './connectionDraft.ts'
import { FingerprintStage } from './FingerprintStage.tsx'
import { PermissionsStage } from './PermissionsStage.tsx'
import { TokenStage } from './TokenStage.tsx'
import './connect-cluster.css'

const stages = [
  { name: 'Address', title: 'Enter the cluster address' },
  { name: 'Fingerprint', title: 'Verify the certificate' },
  { name: 'Token', title: 'Create an API token' },
  { name: 'Permissions', title: 'Review the permissions' },
] as const

interface Props {
  readonly onAdded: (listing: ClusterListing) => void
  readonly onBack?: () => void
}

/** The stages of connecting a cluster, shared by the setup wizard and the settings. */
export function ConnectCluster({ onAdded, onBack }: Props) {
  const [draft, setDraft] = useDraft<ConnectionDraft>('connect', emptyConnectionDraft)
  const [stage, setStage] = useDraft('connect stage', 0)
  const heading = useRef<HTMLHeadingElement>(null)
  // The focused button is removed with its stage, so screen readers continue at the new heading.
  useEffect(() => {
    if (stage > 0) {
      heading.current?.focus()
    }
  }, [stage])

  const props = {
    draft,
    change: (change: Partial<ConnectionDraft>) => setDraft((old) => ({ ...old, ...change })),
    // An absolute index, so that a late response cannot skip a stage.
    onNext: () => setStage(stage + 1),
    onBack: stage > 0 ? () => setStage(stage - 1) : (onBack ?? null),
  }
  return (
    <div className="connect">
      <ol className="connect-stages" aria-label="Connection steps">
        {stages.map(({ name }, index) => (
          <li key={name} aria-current={index === stage ? 'step' : undefined} data-done={index < stage}>
            {name}
          </li>
        ))}
      </ol>
      <h2 ref={heading} tabIndex={-1} className="connect-title">
        {stages[stage]?.title}
      </h2>
      {stage === 0 && <AddressStage {...props} />}
      {stage === 1 && <FingerprintStage {...props} />}
      {stage === 2 && <TokenStage {...props} />}
      {stage === 3 && <PermissionsStage {...props} onAdded={onAdded} />}
    </div>
  )
}
