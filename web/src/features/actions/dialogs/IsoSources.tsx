import { useEffectEvent, useLayoutEffect, useState } from 'react'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ErrorMessage } from '../../../components/status/ErrorMessage.tsx'
import type { MediaOption } from '../../../contract/rest.gen.ts'
import type { FormModel } from '../form/FormModel.ts'
import { cancelToolRun } from '../runs/runTool.ts'
import { isRunFinished, type ToolRun, useToolRunStore } from '../store.ts'
import { DownloadButton } from './DownloadForm.tsx'
import { type StartedUpload, UploadIsoForm } from './UploadIsoForm.tsx'

interface Props {
  readonly cluster: string
  readonly node: string | undefined
  readonly upload: ToolRun | undefined
  readonly onUploadStarted: (upload: StartedUpload) => void
}

/** Follows an upload, and selects its image once the node lists it. */
export function useIsoUpload(form: FormModel, isos: readonly MediaOption[]) {
  const [started, setStarted] = useState<StartedUpload>()
  const upload = useToolRunStore(
    ({ runs }) => started && [...runs.values()].find(({ args }) => args.upload === started.id),
  )
  const isListed = isos.some(({ volume }) => volume === started?.volume)
  const uploadedVolume = isListed && upload?.outcome === 'completed' ? started?.volume : undefined
  const select = useEffectEvent((volume: string) => {
    form.set('iso', volume)
    setStarted(undefined)
  })
  // Before the browser paints, so that the form never offers to create the VM with the previous image.
  useLayoutEffect(() => {
    if (uploadedVolume !== undefined) {
      select(uploadedVolume)
    }
  }, [uploadedVolume])
  return { upload, setStarted }
}

/** The ways to add an ISO image without leaving Create VM, which keeps its values. */
export function IsoSources({ cluster, node, upload, onUploadStarted }: Props) {
  const [isOpen, setOpen] = useState(false)
  const close = () => setOpen(false)
  const isUploading = upload !== undefined && !isRunFinished(upload)
  const hasFailed = upload && !isUploading && upload.outcome !== 'completed' && !upload.isCancelled
  return (
    <>
      <div className="inline">
        <button type="button" className="btn btn-small" disabled={isUploading} onClick={() => setOpen(true)}>
          Upload ISO…
        </button>
        <DownloadButton cluster={cluster} node={node} content="iso" label="Download image" />
      </div>
      {isUploading && <UploadProgress run={upload} />}
      {hasFailed && <ErrorMessage error={upload.message} />}
      {isOpen && (
        <TitledDialog title="Upload an ISO image" wide onClose={close}>
          <UploadIsoForm cluster={cluster} node={node} onStarted={onUploadStarted} onClose={close} />
        </TitledDialog>
      )}
    </>
  )
}

/** The dialog covers the page's own progress display. */
function UploadProgress({ run }: { readonly run: ToolRun }) {
  const share = run.share ?? undefined
  const waitingText = run.upid ? 'Saving the file…' : 'Starting the upload…'
  return (
    <div className="inline">
      <progress className="grow" aria-label="Upload progress" value={share} />
      <span className="dim">{share === undefined ? waitingText : run.message}</span>
      <button type="button" className="btn btn-small" onClick={() => void cancelToolRun(run)}>
        Cancel upload
      </button>
    </div>
  )
}
