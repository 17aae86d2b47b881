import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { ClusterAppDiscovery } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { NoClusters } from '../clusters/NoClusters.tsx'
import { SchemaFields } from '../tools/SchemaFields.tsx'
import { type JsonSchema, toFormValues, toToolArguments } from '../tools/schema.ts'
import { APP_SETTINGS_KEY, getAppSettings, saveAppSettings } from './api.ts'
import { DiscoveryDetails } from './DiscoveryDetails.tsx'
import { describeVmInterval } from './DiscoveryNotices.tsx'
import { DISCOVERED_CLUSTERS_KEY } from './useDiscoveredClusters.ts'

const SELECTOR_SCHEMA: JsonSchema = {
  properties: {
    node: { type: 'string' },
    tag: { type: 'string' },
    pool: { type: 'string' },
    names: { type: 'array', description: 'VMIDs or exact names', items: { anyOf: [{ type: 'integer' }] } },
  },
}

export default function AppSettings() {
  const settings = useQuery({ queryKey: APP_SETTINGS_KEY, queryFn: getAppSettings })
  return (
    <QueryBoundary subject="app settings" query={settings}>
      {(status) => (
        <>
          <div>
            <p className="dim">App discovery lists the containers and services inside your guests.</p>
            <DiscoveryDetails status={status} />
          </div>
          {status.clusters.length === 0 && <NoClusters />}
          {status.clusters.map((saved) => (
            <ClusterForm key={saved.cluster} saved={saved} />
          ))}
        </>
      )}
    </QueryBoundary>
  )
}

function ClusterForm({ saved }: { readonly saved: ClusterAppDiscovery }) {
  const { cluster } = saved
  const client = useQueryClient()
  const name = useClusterListStore(({ list }) => list?.find(({ key }) => key === cluster)?.name ?? cluster)
  const [enabled, setEnabled] = useState(saved.enabled)
  const [usesSelector, setUsesSelector] = useState(saved.selector !== null)
  const [selector, setSelector] = useState(() => toFormValues(SELECTOR_SCHEMA, saved.selector ?? {}))
  const [minutes, setMinutes] = useState(String(saved.intervalMinutes))
  const [checkImages, setCheckImages] = useState(saved.checkImages)
  const [logsForViewers, setLogsForViewers] = useState(saved.logsForViewers)
  const save = useMutation({
    mutationFn: saveAppSettings,
    onSuccess: (status) => {
      client.setQueryData(APP_SETTINGS_KEY, status)
      void client.invalidateQueries({ queryKey: [DISCOVERED_CLUSTERS_KEY] })
    },
  })
  // The hidden fields must not keep discovery from being turned off.
  const submit = () =>
    save.mutate(
      enabled
        ? {
            cluster,
            enabled,
            selector: usesSelector ? toToolArguments(SELECTOR_SCHEMA, selector) : null,
            intervalMinutes: Number(minutes),
            checkImages,
            logsForViewers,
          }
        : { cluster, enabled, selector: saved.selector, intervalMinutes: saved.intervalMinutes, checkImages },
    )
  return (
    <Panel title={`Apps in ${name}`}>
      <SavedState saved={saved} isJustSaved={save.isSuccess} />
      <Form
        submitLabel="Save settings"
        busyLabel="Saving…"
        busy={save.isPending}
        error={save.error}
        onSubmit={submit}
      >
        <Checkbox
          label="Discover apps"
          hint="Runs a read-only script as root in the guests."
          checked={enabled}
          onChange={setEnabled}
        />
        {enabled && (
          <>
            <Select
              label="Guests"
              value={usesSelector ? 'selector' : 'all'}
              options={[
                ['all', 'All guests'],
                ['selector', 'Guests by node, tag, pool or name'],
              ]}
              hint={usesSelector ? 'A guest must match every field that you fill in.' : undefined}
              onChange={(value) => setUsesSelector(value === 'selector')}
            />
            {usesSelector && (
              <SchemaFields schema={SELECTOR_SCHEMA} values={selector} onChange={setSelector} />
            )}
            <Field
              label="Interval (minutes)"
              type="number"
              required
              min={1}
              max={60}
              value={minutes}
              onChange={(event) => setMinutes(event.target.value)}
            />
            <Checkbox
              label="Check for image updates"
              hint="Sends the name and tag of each image to its registry, such as Docker Hub."
              checked={checkImages}
              onChange={setCheckImages}
            />
            <Checkbox
              label="Require the operator role for app logs"
              hint={
                <>
                  {saved.logsForViewers && <Badge tone="warn">Recommended</Badge>} Logs can contain passwords
                  that Jarvis does not recognize.
                </>
              }
              checked={!logsForViewers}
              onChange={(required) => setLogsForViewers(!required)}
            />
          </>
        )}
      </Form>
    </Panel>
  )
}

function SavedState({
  saved,
  isJustSaved,
}: {
  readonly saved: ClusterAppDiscovery
  readonly isJustSaved: boolean
}) {
  const { cluster, enabled, guests, intervalMinutes, vmIntervalMinutes } = saved
  return (
    <p role="status">
      {isJustSaved && 'Saved. '}
      {enabled ? `Discovery is on for ${formatCount(guests, 'guest')}. ` : 'Discovery is off.'}
      {enabled &&
        vmIntervalMinutes > intervalMinutes &&
        `${describeVmInterval(vmIntervalMinutes, intervalMinutes)} `}
      {enabled && (
        <Link className="link" to={scopedPath(cluster, 'apps')}>
          View apps
        </Link>
      )}
    </p>
  )
}
