import { useState } from 'react'
import { getCameraSettings, deleteNvr } from '../../cameras/api.ts'
import type { CameraSettingsView } from '../../../contract/rest.gen.ts'
import { useAnswer } from '../../../hooks/useAnswer.ts'
import { useOrder } from '../../../hooks/useOrder.ts'
import { TitledDialog, ConfirmDialog } from '../../../components/TitledDialog.tsx'
import { StatusIcon } from '../../../components/StatusIcon.tsx'
import { Notice } from '../../../components/Notice.tsx'
import { ErrorMessage } from '../../../components/ErrorMessage.tsx'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { NvrForm } from './NvrForm.tsx'
import { CameraRulesForm } from './CameraRulesForm.tsx'
import './camera-settings.css'

export default function CameraSettings() {
  const asked = useAnswer('camera settings', getCameraSettings)
  return (
    <QueryBoundary subject="the settings of cameras" query={asked}>
      {(view) => (
        <>
          <Nvr view={view} onChange={asked.reload} />
          <CameraRulesForm key={JSON.stringify(view.rules)} view={view} onChange={asked.reload} />
        </>
      )}
    </QueryBoundary>
  )
}

interface Props {
  readonly view: CameraSettingsView
  readonly onChange: () => void
}

function Nvr({ view, onChange }: Props) {
  const { nvr, told, brokerTrouble } = view
  const [asking, setAsking] = useState<'edit' | 'remove' | null>(null)
  const { busy, refusal, run } = useOrder()
  const done = () => {
    setAsking(null)
    onChange()
  }
  return (
    <section className="settings-block">
      <p>
        Jarvis shows the cameras of Frigate (0.13 to 0.17), tells you who is at the door, and can say what a
        picture shows. Pictures reach a browser through this server alone.
      </p>
      {nvr === null ? (
        <Notice title="Frigate is not connected">
          {view.cameras.length > 0 && <p>What you see are the cameras of the demo.</p>}
        </Notice>
      ) : (
        <ul className="rows" aria-label="Frigate">
          <li>
            <div className="row-main">
              <b>{nvr.address}</b>
              <span className="row-about">
                {nvr.broker === null ? (
                  'Asked every five seconds what the cameras see.'
                ) : told ? (
                  <>
                    <StatusIcon shape="disc" tone="good" /> Tells by {nvr.broker.address} what the cameras see.
                  </>
                ) : (
                  <>
                    <StatusIcon shape="triangle" tone="warn" /> Asked every five seconds, for {nvr.broker.address}{' '}
                    tells nothing yet. {brokerTrouble}
                  </>
                )}
              </span>
            </div>
          </li>
        </ul>
      )}
      <div className="form-buttons">
        <button type="button" className="btn btn-strong" onClick={() => setAsking('edit')}>
          {nvr === null ? 'Connect Frigate' : 'Change'}
        </button>
        {nvr !== null && (
          <button type="button" className="btn btn-danger" onClick={() => setAsking('remove')}>
            Remove
          </button>
        )}
      </div>
      {asking === 'edit' && (
        <TitledDialog title="Frigate" onClose={() => setAsking(null)}>
          <NvrForm before={nvr} onDone={done} onCancel={() => setAsking(null)} />
        </TitledDialog>
      )}
      {asking === 'remove' && (
        <ConfirmDialog
          title="Remove Frigate?"
          action="Remove"
          busy={busy}
          onClose={() => setAsking(null)}
          onConfirm={() => void run(deleteNvr).then((ok) => ok && done())}
        >
          <p>Its cameras are no longer shown, and its passwords are deleted here. Frigate itself goes on.</p>
          <ErrorMessage error={refusal} />
        </ConfirmDialog>
      )}
    </section>
  )
}
