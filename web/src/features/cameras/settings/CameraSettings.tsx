import { useQuery, useQueryClient } from '@tanstack/react-query'
import { type Connection, ConnectionPanel } from '../../../components/ConnectionPanel.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { CameraSettingsView, CamerasView } from '../../../contract/rest.gen.ts'
import { cameraSettingsQuery, deleteNvr, getCameras, testNvr } from '../api.ts'
import { CameraRulesForm } from './CameraRulesForm.tsx'
import { NvrForm } from './NvrForm.tsx'
import './camera-settings.css'

const STATUS_INTERVAL_MS = 10_000

function toConnection(view: CameraSettingsView, status: CamerasView | undefined): Connection | null {
  const { nvr, usesMqtt: isBrokerConnected, brokerError } = view
  return (
    nvr && {
      name: nvr.address,
      facts: [
        Boolean(status?.version) && `Version ${status?.version}`,
        nvr.broker && isBrokerConnected
          ? `Events from ${nvr.broker.address}`
          : 'Polling for events every 5 seconds',
      ],
      isWorking: Boolean(status?.version),
      lastError: status?.error ?? brokerError,
      configured: false,
    }
  )
}

export default function CameraSettings() {
  const client = useQueryClient()
  const settings = useQuery(cameraSettingsQuery)
  const status = useQuery({
    queryKey: [...cameraSettingsQuery.queryKey, 'status'],
    queryFn: getCameras,
    enabled: Boolean(settings.data?.nvr),
    refetchInterval: STATUS_INTERVAL_MS,
  })
  const refresh = () => void client.invalidateQueries(cameraSettingsQuery)
  return (
    <QueryBoundary subject="camera settings" query={settings}>
      {(view) => (
        <>
          <ConnectionPanel
            title="Frigate"
            connection={toConnection(view, status.data)}
            emptyTitle="Frigate is not connected"
            purpose={`Frigate 0.13 to 0.17 adds live views and visitor alerts.${view.cameras.length > 0 ? ' The current cameras are simulated.' : ''}`}
            connectLabel="Connect Frigate"
            removalText="This removes the cameras and stored passwords from Jarvis. Frigate is not changed."
            test={testNvr}
            version={view.nvr?.version}
            remove={deleteNvr}
            renderForm={(onDone, onCancel) => (
              <NvrForm saved={view.nvr} onDone={onDone} onCancel={onCancel} />
            )}
            onChange={refresh}
          />
          {(view.nvr !== null || view.cameras.length > 0) && <CameraRulesForm view={view} />}
        </>
      )}
    </QueryBoundary>
  )
}
