import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Field } from '../../components/forms/Field.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { Select } from '../../components/forms/Select.tsx'
import { Panel } from '../../components/layout/Panel.tsx'
import { Badge } from '../../components/status/Badge.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { AppDiscoveryRequest, AppDiscoveryStatus, ClusterAppDiscovery } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery, setQueryData } from '../../lib/api/queryClient.ts'
import { formatCount } from '../../lib/format.ts'
import { scopedPath } from '../../lib/routing/paths.ts'
import { useClusterListStore } from '../clusters/clusterListStore.ts'
import { NoClusters } from '../clusters/NoClusters.tsx'
import { SchemaFields } from '../tools/SchemaFields.tsx'
import { type JsonSchema, toFormValues, toToolArguments } from '../tools/schema.ts'
import { appSettingsQuery, saveAppSettings } from './api.ts'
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
  const settings = useQuery(appSettingsQuery)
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

const LABELS = {
  settings: '',
  enabled: 'Discover apps',
  selector: 'Guests',
  usesSelector: 'Only selected guests',
  intervalMinutes: 'Interval',
  checkImages: 'Check for image updates',
  logsForViewers: 'App logs for viewers',
}

const toValues = (saved: ClusterAppDiscovery) => ({
  enabled: saved.enabled,
  usesSelector: saved.selector !== null,
  selector: toFormValues(SELECTOR_SCHEMA, saved.selector ?? {}),
  intervalMinutes: String(saved.intervalMinutes),
  checkImages: saved.checkImages,
  logsForViewers: saved.logsForViewers,
})

function toRequest(values: ReturnType<typeof toValues>, loaded: ClusterAppDiscovery): AppDiscoveryRequest {
  const { cluster, selector, intervalMinutes } = loaded
  const { enabled, checkImages, logsForViewers } = values
  // The hidden fields must not keep discovery from being turned off.
  if (!enabled) {
    return { cluster, enabled, selector, intervalMinutes, checkImages }
  }
  return {
    cluster,
    enabled,
    selector: values.usesSelector ? toToolArguments(SELECTOR_SCHEMA, values.selector) : null,
    intervalMinutes: Number(values.intervalMinutes),
    checkImages,
    logsForViewers,
  }
}

function ClusterForm({ saved }: { readonly saved: ClusterAppDiscovery }) {
  const { cluster } = saved
  const client = useQueryClient()
  const name = useClusterListStore(({ list }) => list?.find(({ key }) => key === cluster)?.name ?? cluster)
  const findCluster = ({ clusters }: AppDiscoveryStatus) =>
    clusters.find((other) => other.cluster === cluster)
  const form = useSettingsForm({
    stored: saved,
    toValues,
    save: async (values, loaded) => {
      const status = await saveAppSettings(toRequest(values, loaded), loaded.version)
      return findCluster(setQueryData(appSettingsQuery, status)) ?? loaded
    },
    reload: async () => findCluster(await refetchQuery(appSettingsQuery)),
    onSaved: () => void client.invalidateQueries({ queryKey: [DISCOVERED_CLUSTERS_KEY] }),
    labels: LABELS,
  })
  const { enabled, usesSelector, selector, intervalMinutes, checkImages, logsForViewers } = form.values
  return (
    <Panel title={`Apps in ${name}`}>
      <SavedState saved={saved} isJustSaved={form.isSaved} />
      <Form
        submitLabel="Save settings"
        busyLabel="Saving…"
        busy={form.isSaving}
        error={form.error}
        onSubmit={() => form.submit()}
      >
        <Checkbox
          label="Discover apps"
          hint="Runs a read-only script as root in the guests."
          checked={enabled}
          onChange={(checked) => form.update({ enabled: checked })}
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
              onChange={(value) => form.update({ usesSelector: value === 'selector' })}
            />
            {usesSelector && (
              <SchemaFields
                schema={SELECTOR_SCHEMA}
                values={selector}
                onChange={(values) => form.update({ selector: values })}
              />
            )}
            <Field
              label="Interval (minutes)"
              type="number"
              required
              min={1}
              max={60}
              value={intervalMinutes}
              onChange={(event) => form.update({ intervalMinutes: event.target.value })}
            />
            <Checkbox
              label="Check for image updates"
              hint="Sends the name and tag of each image to its registry, such as Docker Hub."
              checked={checkImages}
              onChange={(checked) => form.update({ checkImages: checked })}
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
              onChange={(required) => form.update({ logsForViewers: !required })}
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
