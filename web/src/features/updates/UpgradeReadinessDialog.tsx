import { useQuery } from '@tanstack/react-query'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import { formatCount } from '../../lib/format.ts'
import { Advice } from '../actions/fixes/Advice.tsx'
import { callReadOnlyTool } from '../actions/readApi.ts'
import type { NodeDialog } from '../actions/store.ts'
import './updates.css'

interface UpgradeFinding {
  readonly message: string
  readonly cause: string
  readonly nextStep: string
}

interface UpgradeReadiness {
  readonly targetVersion: number
  readonly isReady: boolean
  readonly passed: number
  readonly failures: readonly UpgradeFinding[]
  readonly warnings: readonly UpgradeFinding[]
  readonly guide: string
}

interface Props {
  readonly dialog: NodeDialog
  readonly onClose: () => void
}

/** Runs Proxmox's checker for the next major version, and explains its failures and warnings. */
export function UpgradeReadinessDialog({ dialog: { cluster, node }, onClose }: Props) {
  const check = useQuery({
    queryKey: ['upgradeReadiness', cluster, node],
    queryFn: () => callReadOnlyTool<UpgradeReadiness>('check_upgrade_readiness', { node, cluster }),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    meta: { keepAfterAction: true },
  })
  const list = (label: string, tone: 'bad' | 'warn', findings: readonly UpgradeFinding[]) =>
    findings.map(({ message, cause, nextStep }) => (
      <li key={message}>
        <p>
          <Badge tone={tone}>{label}</Badge> {message}
        </p>
        <p className="dim">
          <Advice cluster={cluster} target={`node/${node}`} text={`${cause} ${nextStep}`} />
        </p>
      </li>
    ))
  return (
    <TitledDialog title={`Upgrade readiness of ${node}`} wide onClose={onClose}>
      <QueryBoundary subject="the result of the checker" query={check} lines={5}>
        {({ targetVersion, isReady, passed, failures, warnings, guide }) => (
          <div className="stack">
            <p role="status">
              {isReady
                ? `No check for Proxmox VE ${targetVersion} failed, and ${passed} passed.`
                : `${formatCount(failures.length, 'check')} for Proxmox VE ${targetVersion} failed.`}{' '}
              <a className="link" href={guide} target="_blank" rel="noreferrer">
                Open the upgrade guide
              </a>
            </p>
            <ul className="stack upgrade-findings">
              {list('Failed', 'bad', failures)}
              {list('Warning', 'warn', warnings)}
            </ul>
          </div>
        )}
      </QueryBoundary>
    </TitledDialog>
  )
}
