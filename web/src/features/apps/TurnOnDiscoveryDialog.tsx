import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { AppDiscoveryStatus } from '../../contract/rest.gen.ts'
import { useSettingsForm } from '../../hooks/useSettingsForm.ts'
import { refetchQuery } from '../../lib/api/queryClient.ts'
import { formatCount } from '../../lib/format.ts'
import { APPS_KEY, appSettingsQuery, saveAppSettings } from './api.ts'
import { APP_SETTINGS_PATH } from './appDisplay.ts'
import { DiscoveryDetails } from './DiscoveryDetails.tsx'
import { DISCOVERED_CLUSTERS_KEY } from './useDiscoveredClusters.ts'

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  readonly onClose: () => void
}

export function TurnOnDiscoveryDialog({ cluster, onClose }: Props) {
  const settings = useQuery({ ...appSettingsQuery, staleTime: 0 })
  return (
    <TitledDialog title="Turn on app discovery?" onClose={onClose}>
      <QueryBoundary subject="app settings" query={settings}>
        {(status) => <TurnOnForm status={status} cluster={cluster} onClose={onClose} />}
      </QueryBoundary>
    </TitledDialog>
  )
}

function TurnOnForm({ status, cluster, onClose }: Props & { readonly status: AppDiscoveryStatus }) {
  const client = useQueryClient()
  const getTargets = ({ clusters }: AppDiscoveryStatus) =>
    clusters.filter((saved) => cluster === '' || saved.cluster === cluster)
  const form = useSettingsForm({
    stored: status,
    toValues: (stored) => ({ checkImages: getTargets(stored).every((saved) => saved.checkImages) }),
    save: async ({ checkImages }, loaded) => {
      try {
        // A selection of guests from an earlier setup stays in force.
        for (const { cluster: key, selector, intervalMinutes, version } of getTargets(loaded)) {
          await saveAppSettings(
            { cluster: key, enabled: true, selector, intervalMinutes, checkImages },
            version,
          )
        }
      } finally {
        for (const queryKey of [appSettingsQuery.queryKey, [APPS_KEY], [DISCOVERED_CLUSTERS_KEY]]) {
          void client.invalidateQueries({ queryKey })
        }
      }
    },
    reload: () => refetchQuery(appSettingsQuery),
    onSaved: onClose,
    labels: { settings: '', checkImages: 'Check for image updates' },
  })
  const targets = getTargets(form.loaded)
  const guests = targets.reduce((count, saved) => count + saved.guests, 0)
  return (
    <Form
      submitLabel="Turn on discovery"
      busyLabel="Turning on…"
      busy={form.isSaving}
      canSubmit={targets.length > 0}
      error={form.error}
      onSubmit={() => form.submit()}
      onCancel={onClose}
    >
      <p>
        Every few minutes, Jarvis runs a read-only script as root in {formatCount(guests, 'guest')}. VMs need
        the guest agent, and containers need SSH.{' '}
        <Link className="link" to={APP_SETTINGS_PATH}>
          Choose guests
        </Link>
      </p>
      <Checkbox
        label="Check for image updates"
        hint="Sends the name and tag of each image to its registry, such as Docker Hub."
        checked={form.values.checkImages}
        onChange={(checkImages) => form.update({ checkImages })}
      />
      <DiscoveryDetails status={status} />
    </Form>
  )
}
