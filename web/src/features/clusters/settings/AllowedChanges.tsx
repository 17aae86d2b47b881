import { useMutation, useQuery } from '@tanstack/react-query'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Switch } from '../../../components/forms/Switch.tsx'
import { Details } from '../../../components/layout/Details.tsx'
import { Panel } from '../../../components/layout/Panel.tsx'
import { Badge, type BadgeTone } from '../../../components/status/Badge.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { SettingAccess, SettingFamily, SettingFamilyView } from '../../../contract/rest.gen.ts'
import { getSettingFamilies, saveSettingFamily } from '../api.ts'
import { useClusterListStore } from '../clusterListStore.ts'
import { NoClusters } from '../NoClusters.tsx'
import './allowed-changes.css'

const DESCRIPTIONS: Readonly<Record<SettingFamily, string>> = {
  guestOptions: 'Options of VMs and containers that have no dialog',
  pools: 'Pools and their members',
  mappings: 'PCI devices, USB devices and directories',
  storages: 'Add, edit and remove storages',
  firewalls: 'Rules, aliases, IP sets and security groups',
  jobs: 'Remove jobs',
}

const ACCESS_BADGES: Readonly<Record<SettingAccess, readonly [label: string, tone: BadgeTone]>> = {
  granted: ['Privileges granted', 'ok'],
  missing: ['Privileges missing', 'warn'],
  unknown: ['Privileges unknown', 'warn'],
  unsupported: ['Not in this Proxmox version', 'neutral'],
}

/** The families of Proxmox settings that Jarvis may change, for one cluster or for all. */
export default function AllowedChanges({ cluster }: { readonly cluster?: string | undefined }) {
  const clusters = useClusterListStore(({ list }) => list)
  const shown = clusters?.filter(({ key }) => cluster === undefined || key === cluster)
  return (
    <>
      <p className="dim">
        Choose the Proxmox settings that Jarvis may change. Each change still needs approval.
      </p>
      {shown?.length === 0 && <NoClusters />}
      {shown?.map(({ key, name }) => (
        <Panel key={key} title={`Settings of ${name}`}>
          <FamilyList cluster={key} />
        </Panel>
      ))}
    </>
  )
}

function FamilyList({ cluster }: { readonly cluster: string }) {
  const query = useQuery({
    queryKey: ['settingFamilies', cluster],
    queryFn: () => getSettingFamilies(cluster),
    staleTime: 0,
  })
  const save = useMutation({
    mutationFn: (request: { family: SettingFamily; enabled: boolean }) => saveSettingFamily(cluster, request),
    onSettled: () => query.refetch(),
  })
  const pending = save.isPending ? save.variables : null
  return (
    <QueryBoundary subject="the allowed changes" query={query}>
      {({ families, error }) => (
        <>
          <ErrorMessage error={save.error} />
          {error && <p className="text-warn">Cannot read the API token's privileges: {error}</p>}
          <ul className="allowed-changes">
            {families.map((view) => (
              <li key={view.family}>
                <Switch
                  label={view.title}
                  description={DESCRIPTIONS[view.family]}
                  checked={pending?.family === view.family ? pending.enabled : view.enabled}
                  disabled={view.access === 'unsupported' && !view.enabled}
                  onChange={(enabled) => save.mutate({ family: view.family, enabled })}
                />
                <AccessBadge view={view} />
                {view.access !== 'unsupported' && (
                  <PrivilegeDetails
                    view={view}
                    isChecking={query.isFetching}
                    onCheck={() => void query.refetch()}
                  />
                )}
              </li>
            ))}
          </ul>
        </>
      )}
    </QueryBoundary>
  )
}

/** A family that is off needs no privileges, so their lack is no warning. */
function AccessBadge({ view: { access, enabled } }: { readonly view: SettingFamilyView }) {
  const [label, tone] = ACCESS_BADGES[access]
  return <Badge tone={enabled ? tone : 'neutral'}>{label}</Badge>
}

interface PrivilegeDetailsProps {
  readonly view: SettingFamilyView
  readonly isChecking: boolean
  readonly onCheck: () => void
}

function PrivilegeDetails({ view, isChecking, onCheck }: PrivilegeDetailsProps) {
  const { access, privileges, risks, commands } = view
  const verb = { granted: 'has', missing: 'lacks', unknown: 'needs', unsupported: 'needs' }[access]
  return (
    <Details>
      <p>
        The API token {verb} {privileges.join(', ')}.
      </p>
      {risks.length > 0 && (
        <p>
          <b>Risk:</b> {risks.join(' ')}
        </p>
      )}
      {commands.length > 0 && (
        <>
          <p className="dim">To grant access, run this as root on a node:</p>
          <CommandSnippet commands={commands} />
          <div>
            <button type="button" className="btn btn-small" onClick={onCheck}>
              {isChecking ? 'Checking…' : 'Check again'}
            </button>
          </div>
        </>
      )}
    </Details>
  )
}
