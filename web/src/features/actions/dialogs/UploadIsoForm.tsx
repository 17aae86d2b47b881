import { useState } from 'react'
import { Field } from '../../../components/forms/Field.tsx'
import { randomId } from '../../../lib/randomId.ts'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { useField } from '../form/formContext.ts'
import { TextInput } from '../form/inputs.tsx'
import { sendWhenApproved } from '../runs/browserUpload.ts'
import { readChecksum } from './DownloadForm.tsx'
import {
  getStorages,
  NodeSelect,
  OptionsProblems,
  readNode,
  readStorage,
  requireOptions,
  StorageSelect,
  suggestNode,
  useNodes,
} from './pickers.tsx'
import type { ProvisioningFormProps } from './props.ts'
import { useProvisioningOptions } from './queries.ts'

export interface StartedUpload {
  readonly id: string
  readonly volume: string
}

interface Props extends ProvisioningFormProps {
  readonly onStarted?: (upload: StartedUpload) => void
}

/** Replaces the characters that Proxmox does not keep: "Win11 (1).iso" becomes "Win11_1_.iso". */
const toSafeFileName = (name: string): string =>
  name
    .replace(/[^\w.-]+/g, '_')
    .replace(/\.{2,}/g, '.')
    .replace(/^[.-]+/, '')

/** The server's errors about the size belong to this field. */
function FileInput({ onSelect }: { readonly onSelect: (file: File | undefined) => void }) {
  const { error } = useField('size')
  return (
    <Field
      type="file"
      label="File"
      accept=".iso,.img"
      hint="An .iso or .img file of up to 64 GiB."
      error={error}
      onChange={(event) => onSelect(event.target.files?.[0])}
    />
  )
}

export function UploadIsoForm({ cluster, onStarted, onClose, ...defaults }: Props) {
  const nodes = useNodes(cluster)
  const form = useFormModel({ node: defaults.node ?? suggestNode(nodes), storage: defaults.storage ?? '' })
  const [file, setFile] = useState<File>()
  const [id] = useState(randomId)
  const node = readNode(form, 'node', nodes)
  const options = useProvisioningOptions(cluster, node)
  requireOptions(form, options)
  const storages = getStorages(options.data, 'iso')
  const storage = form.required(readStorage(form, storages), 'No storage on this node accepts ISO images.')
  const size = form.required(file?.size, 'Choose a file.')
  const fileName = form.required(form.text('file_name'), 'Enter a file name.')
  const request = {
    title: `Upload ${fileName} to ${storage}`,
    tool: 'upload_iso',
    args: { node, storage, file_name: fileName, upload: id, size, checksum: readChecksum(form), cluster },
  }
  const select = (selected: File | undefined) => {
    setFile(selected)
    form.set('file_name', toSafeFileName(selected?.name ?? ''))
  }
  const send = () => {
    if (file) {
      void sendWhenApproved(id, file)
      onStarted?.({ id, volume: `${storage}:iso/${fileName}` })
    }
  }
  return (
    <ActionForm form={form} request={request} submitLabel="Upload" onAccepted={send} onClose={onClose}>
      <FileInput onSelect={select} />
      <TextInput name="file_name" label="Save as" />
      <TextInput name="checksum" label="Checksum (optional)" hint="MD5, SHA-1 or SHA-2." />
      <NodeSelect name="node" nodes={nodes} />
      <OptionsProblems query={options} />
      <StorageSelect storages={storages} />
    </ActionForm>
  )
}
