import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { ConfirmDialog, TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import { Notice } from '../../../components/status/Notice.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import { StatusIcon } from '../../../components/status/StatusIcon.tsx'
import type { CameraSettingsView } from '../../../contract/rest.gen.ts'
import { deleteNvr, getCameraSettings } from '../api.ts'
import { CameraRulesForm } from './CameraRulesForm.tsx'
import { NvrForm } from './NvrForm.tsx'
import './camera-settings.css'

export default function CameraSettings() {
  const query = useQuery({ queryKey: ['cameraSettings'], queryFn: getCameraSettings })
  return (
    <QueryBoundary subject="camera settings" query={query}>
      {(view) => (
        <>
          <FrigateConnection view={view} onChange={() => void query.refetch()} />
          <CameraRulesForm
            key={JSON.stringify(view.rules)}
            view={view}
            onChange={() => void query.refetch()}
          />
        </>
      )}
    </QueryBoundary>
  )
}

interface Props {
  readonly view: CameraSettingsView
  readonly onChange: () => void
}

function FrigateConnection({ view, onChange }: Props) {
  const { nvr, told: isBrokerConnected, brokerTrouble: brokerError } = view
  const [dialog, setDialog] = useState<'edit' | 'remove' | null>(null)
  const onSaved = () => {
    setDialog(null)
    onChange()
  }
  const remove = useMutation({ mutationFn: deleteNvr, onSuccess: onSaved })
  return (
    <section className="settings-block">
      <p>
        Connect Frigate (0.13 to 0.17) for live views, visitor alerts and image analysis. Browsers load images
        only through this server.
      </p>
      {nvr === null ? (
        <Notice title="Frigate is not connected">
          {view.cameras.length > 0 && <p>The current cameras are simulated.</p>}
        </Notice>
      ) : (
        <ul className="rows" aria-label="Frigate">
          <li>
            <div className="row-main">
              <b>{nvr.address}</b>
              <span className="row-description">
                {nvr.broker === null && 'Polling for events every 5 seconds.'}
                {nvr.broker && isBrokerConnected && (
                  <>
                    <StatusIcon shape="disc" tone="good" /> Receiving events from {nvr.broker.address}.
                  </>
                )}
                {nvr.broker && !isBrokerConnected && (
                  <>
                    <StatusIcon shape="triangle" tone="warn" /> No events from {nvr.broker.address} yet;
                    polling every 5 seconds. {brokerError}
                  </>
                )}
              </span>
            </div>
          </li>
        </ul>
      )}
      <div className="form-buttons">
        <button type="button" className="btn btn-strong" onClick={() => setDialog('edit')}>
          {nvr === null ? 'Connect Frigate' : 'Edit connection'}
        </button>
        {nvr !== null && (
          <button type="button" className="btn btn-danger" onClick={() => setDialog('remove')}>
            Remove
          </button>
        )}
      </div>
      {dialog === 'edit' && (
        <TitledDialog title="Frigate" onClose={() => setDialog(null)}>
          <NvrForm saved={nvr} onDone={onSaved} onCancel={() => setDialog(null)} />
        </TitledDialog>
      )}
      {dialog === 'remove' && (
        <ConfirmDialog
          title="Remove Frigate?"
          confirmLabel="Remove"
          busy={remove.isPending}
          onClose={() => setDialog(null)}
          onConfirm={() => remove.mutate()}
        >
          <p>This removes the cameras and stored passwords from Jarvis. Frigate is not changed.</p>
          <ErrorMessage error={remove.error} />
        </ConfirmDialog>
      )}
    </section>
  )
}
