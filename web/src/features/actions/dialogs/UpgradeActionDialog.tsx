import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput } from '../form/inputs.tsx'
import type { UpgradeDialog } from '../store.ts'
import { UpgradeOptions } from './UpgradeOptions.tsx'
import { getUpgradeArgs } from './upgradeArgs.ts'

interface Props {
  readonly dialog: UpgradeDialog
  readonly onClose: () => void
}

/** Upgrades the packages of a node or container, with options. */
export function UpgradeActionDialog({ dialog, onClose }: Props) {
  const form = useFormModel({})
  const isNode = dialog.kind === 'upgradeNode'
  const title = `Update ${isNode ? dialog.node : dialog.name}`
  const target = isNode
    ? { node: dialog.node, reboot_if_needed: form.flag('reboot_if_needed') }
    : { guest: dialog.vmid }
  const args = { ...target, ...getUpgradeArgs(form), cluster: dialog.cluster }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: isNode ? 'upgrade_node' : 'upgrade_container', args }}
        submitLabel={isNode ? 'Update node' : 'Update container'}
        onClose={onClose}
      >
        <UpgradeOptions />
        {isNode && <CheckboxInput name="reboot_if_needed" label="Reboot if required" />}
      </ActionForm>
    </TitledDialog>
  )
}
