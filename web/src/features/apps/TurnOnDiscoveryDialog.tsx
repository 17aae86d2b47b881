import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import { Checkbox } from '../../components/forms/Checkbox.tsx'
import { Form } from '../../components/forms/Form.tsx'
import { TitledDialog } from '../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../components/status/QueryBoundary.tsx'
import type { AppDiscoveryStatus } from '../../contract/rest.gen.ts'
import { formatCount } from '../../lib/format.ts'
import { APP_SETTINGS_KEY, APPS_KEY, getAppSettings, saveAppSettings } from './api.ts'
import { APP_SETTINGS_PATH } from './appDisplay.ts'
import { DiscoveryDetails } from './DiscoveryDetails.tsx'
import { DISCOVERED_CLUSTERS_KEY } from './useDiscoveredClusters.ts'

interface Props {
  /** Empty for all clusters. */
  readonly cluster: string
  readonly onClose: () => void
}

export function TurnOnDiscoveryDialog({ cluster, onClose }: Props) {
  const settings = useQuery({ queryKey: APP_SETTINGS_KEY, queryFn: getAppSettings, staleTime: 0 })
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
  const targets = status.clusters.filter((saved) => cluster === '' || saved.cluster === cluster)
  const [checkImages, setCheckImages] = useState(targets.every((saved) => saved.checkImages))
  const turnOn = useMutation({
    mutationFn: async () => {
      // A selection of guests from an earlier setup stays in force.
      for (const { cluster: key, selector, intervalMinutes } of targets) {
        await saveAppSettings({ cluster: key, enabled: true, selector, intervalMinutes, checkImages })
      }
    },
    onSuccess: onClose,
    onSettled: () => {
      for (const queryKey of [APP_SETTINGS_KEY, [APPS_KEY], [DISCOVERED_CLUSTERS_KEY]]) {
        void client.invalidateQueries({ queryKey })
      }
    },
  })
  const guests = targets.reduce((count, saved) => count + saved.guests, 0)
  return (
    <Form
      submitLabel="Turn on discovery"
      busyLabel="Turning on…"
      busy={turnOn.isPending}
      canSubmit={targets.length > 0}
      error={turnOn.error}
      onSubmit={() => turnOn.mutate()}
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
        checked={checkImages}
        onChange={setCheckImages}
      />
      <DiscoveryDetails status={status} />
    </Form>
  )
}
