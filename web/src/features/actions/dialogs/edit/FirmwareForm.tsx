import { useHasWholeClusters } from '../../../auth/store.ts'
import { type FormModel, useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, SelectInput } from '../../form/inputs.tsx'
import { getStorages, readStorage, StorageSelect } from '../pickers.tsx'
import { useProvisioningOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { NO_CHANGE_PROMPT, type SectionProps } from './sectionProps.ts'

const FIRMWARE_TYPES = [
  ['bios', 'BIOS (SeaBIOS)'],
  ['uefi', 'UEFI (OVMF)'],
] as const

type FirmwareChanges = {
  readonly firmware: string | undefined
  readonly tpm: boolean | undefined
  readonly secure_boot: boolean | undefined
}

/** Reads only the edited fields. A VM without an EFI disk gets one even if it is set to UEFI already. */
function readChanges(form: FormModel, addsEfiDisk: boolean): FirmwareChanges {
  const firmware = form.isChanged('firmware') || addsEfiDisk ? form.raw('firmware') : undefined
  const tpm = form.isChanged('tpm') ? form.flag('tpm') : undefined
  form.required(firmware ?? tpm, NO_CHANGE_PROMPT)
  return { firmware, tpm, secure_boot: addsEfiDisk ? form.flag('secure_boot') : undefined }
}

export function FirmwareForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const form = useFormModel(
    {
      firmware: settings.bios === 'ovmf' ? 'uefi' : 'bios',
      tpm: settings.tpmstate0 !== undefined,
      secure_boot: settings.ostype === 'win11',
      storage: '',
    },
    draft,
  )
  const addsEfiDisk = form.raw('firmware') === 'uefi' && settings.efidisk0 === undefined
  const addsDisk = addsEfiDisk || (form.flag('tpm') && form.isChanged('tpm'))
  const canChooseStorage = useHasWholeClusters() && addsDisk
  const options = useProvisioningOptions(cluster, canChooseStorage ? guest.node : undefined)
  const storages = getStorages(options.data, 'images')
  const storage = canChooseStorage ? readStorage(form, storages, true) : undefined
  const args = { ...readChanges(form, addsEfiDisk), storage }
  return (
    <SectionForm section={section} form={form} title="Change the firmware of" tool="set_firmware" args={args}>
      <SelectInput name="firmware" label="Firmware type" options={FIRMWARE_TYPES} />
      {addsEfiDisk && (
        <CheckboxInput
          name="secure_boot"
          label="Secure Boot"
          hint="Enrolls the standard keys on the new EFI disk."
        />
      )}
      <CheckboxInput name="tpm" label="TPM" hint="Windows 11 needs UEFI and a TPM." />
      {canChooseStorage && <StorageSelect storages={storages} defaultLabel="Same as the boot disk" />}
    </SectionForm>
  )
}
