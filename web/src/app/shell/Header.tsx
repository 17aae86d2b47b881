import { Link } from '@tanstack/react-router'
import { Search, Sparkles } from 'lucide-react'
import { Badge } from '../../components/status/Badge.tsx'
import { StatusIcon } from '../../components/status/StatusIcon.tsx'
import { Wordmark } from '../../components/Wordmark.tsx'
import { ApprovalsMenu } from '../../features/approvals/ApprovalsMenu.tsx'
import { KillSwitch } from '../../features/approvals/KillSwitch.tsx'
import { useHasRole } from '../../features/auth/store.ts'
import { useClusterListStore } from '../../features/clusters/clusterListStore.ts'
import { liveStatusAppearance } from '../../features/clusters/liveStatusAppearance.ts'
import { useClusterStore } from '../../features/clusters/store.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { setOverlay, toggleAssistant, useAssistantStore } from '../overlayStore.ts'
import { useScope } from '../routing/scope.ts'
import { PALETTE_KEY_LABEL } from '../shortcuts/shortcuts.ts'
import { ClusterSelector } from './ClusterSelector.tsx'
import { UserMenu } from './UserMenu.tsx'
import { useScopeStatus } from './useScopeStatus.ts'

export function Header() {
  const scope = useScope()
  const isOperator = useHasRole('operator')
  const assistantOpen = useAssistantStore((state) => state.open)
  return (
    <header className="header">
      <Link
        className="header-brand"
        to={scopedPath(scope, 'overview')}
        activeOptions={{ exact: true }}
        aria-label="Jarvis"
      >
        <Wordmark />
      </Link>
      <div className="header-status">
        <ClusterSelector />
        <ConnectionStatus scope={scope} />
        <QuorumWarning scope={scope} />
      </div>
      <button
        type="button"
        className="btn header-search"
        aria-label={`Search ${PALETTE_KEY_LABEL}`}
        aria-keyshortcuts="Control+K Meta+K"
        onClick={() => setOverlay('palette')}
      >
        <Search size={15} />
        <span className="header-label">Search</span> <kbd>{PALETTE_KEY_LABEL}</kbd>
      </button>
      {isOperator && (
        <div className="header-approvals">
          <ApprovalsMenu />
        </div>
      )}
      <KillSwitch />
      <button
        type="button"
        className="btn header-assistant"
        aria-label="Assistant"
        aria-expanded={assistantOpen}
        onClick={toggleAssistant}
      >
        <Sparkles size={15} />
        <span className="header-label">Assistant</span>
      </button>
      <UserMenu />
    </header>
  )
}

function ConnectionStatus({ scope }: { readonly scope: string }) {
  const status = useScopeStatus(scope)
  const { shape, tone, word } = liveStatusAppearance[status]
  const hasClusters = useClusterListStore(({ list }) => Boolean(list?.length))
  if (hasClusters && status === 'idle') {
    // The URL names an unknown cluster. The page says so, and "No clusters" would be wrong.
    return null
  }
  return (
    <span className="header-connection" data-tone={tone} data-testid="live">
      <StatusIcon shape={shape} tone={tone} />
      <span>{word}</span>
    </span>
  )
}

/** Shown only while the quorum is lost or unknown. */
function QuorumWarning({ scope }: { readonly scope: string }) {
  const quorate = useClusterStore(({ clusters }) => {
    const header = clusters[scope]?.header
    return header?.observedAt ? header.quorate : undefined
  })
  if (quorate === false) {
    return <Badge tone="bad">No quorum</Badge>
  }
  return quorate === null && <Badge tone="warn">Quorum unknown</Badge>
}
