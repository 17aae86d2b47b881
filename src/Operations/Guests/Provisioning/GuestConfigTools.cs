using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Tools that change a fixed set of guest settings and resize disks.</summary>
internal sealed class GuestConfigTools(TargetResolver resolver, DiskResizer resizer, ConfigEditRunner edits)
{
    private const int TenMinutes = 600;
    private const string UpdateUndo = "restore the previous values";

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes, StepUndo = UpdateUndo)]
    [Description(
        "Changes a guest's settings; omitted ones stay as they are. "
            + "Changes that a running guest cannot apply are listed as pending until its next start."
    )]
    [Examples(
        "give {guest} {number} GB of RAM",
        "set {guest} to {number} cores",
        "rename {guest} to {name}",
        "make {guest} start at boot",
        "add the tag {name} to {guest}",
        "increase the memory of {guest}",
        "change the notes of {guest}",
        "{guest} needs more CPU, bump the vCPUs",
        "change the boot order of {guest}",
        "set the CPU type of {guest} to host",
        "enable the QEMU guest agent option for {guest}",
        "change the startup order of {guest}"
    )]
    [ReadBack("the guest's configuration and pending changes")]
    [Title("Change guest settings")]
    [Phrase(
        "change {changes}",
        "{one_setting}change the memory of {guest} to {memory_mib:mib}",
        "{one_setting}change the swap space of {guest} to {swap_mib:mib}",
        "{one_setting}change the number of cores of {guest} to {cores}",
        "{one_setting}rename {guest} to {name}",
        "change the {settings} of {guest}"
    )]
    [OfferedTo(Audiences.LargeChat | Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.CPU", "VM.Config.Memory", "VM.Config.Options", AnyOf = true)]
    public async Task<Planned<UpdateReport>> UpdateGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Range(1, 512)] int? cores = null,
        [Range(16, 8_388_608)] int? memoryMib = null,
        [Description("VMs only; 0 disables ballooning"), Range(0, 8_388_608)] int? balloonMib = null,
        [Length(1, 63)] string? name = null,
        [Description("replaces all tags"), MaxLength(20)] IReadOnlyList<string>? tags = null,
        [MaxLength(8000)] string? description = null,
        [Description("start at boot")] bool? onboot = null,
        [Description("VMs only"), Range(1, 4)] int? sockets = null,
        [Description("containers only"), Range(0, 8_388_608)] int? swapMib = null,
        [Description("settings to reset to their default"), MaxLength(18)] GuestSetting[]? unset = null,
        [Description("VMs only, e.g. x86-64-v2-AES or host"), ExampleValues("host"), Length(1, 64)]
            string? cpuType = null,
        [Description("VMs only, e.g. l26 or win11"), ExampleValues("l26", "win11"), Length(3, 7)] string? osType = null,
        [Description("VMs only, e.g. virtio-scsi-single"), ExampleValues("virtio-scsi-single"), Length(3, 18)]
            string? scsiController = null,
        [Description("VMs only: the QEMU guest agent")] bool? agent = null,
        [Description("VMs only: hardware virtualization")] bool? kvm = null,
        [
            Description("VMs only: devices such as scsi0, ide2 or net0"),
            ExampleValues("scsi0", "ide2", "net0"),
            Length(1, 32)
        ]
            IReadOnlyList<string>? bootOrder = null,
        [Description("at boot, lower numbers start first"), Range(0, 1_000_000)] int? startOrder = null,
        [Description("the wait before the next guest starts"), Range(0, 86_400)] int? startupDelayS = null,
        [Description("when the node shuts down"), Range(0, 86_400)] int? shutdownTimeoutS = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var edited = await EditedGuest.ReadAsync(handle, cancellationToken);
        var config = edited.Config;
        if (balloonMib is not null && handle.Type is ApiGuestType.Lxc)
        {
            throw StateErrors.Permanent(
                $"Cannot set a balloon size for {handle.DisplayName}: containers do not use ballooning.",
                "balloon_mib"
            );
        }

        if (sockets is not null && handle.Type is ApiGuestType.Lxc)
        {
            throw StateErrors.Permanent("Containers have no CPU sockets. Set the cores instead.", "sockets");
        }

        if (swapMib is not null && handle.Type is ApiGuestType.Qemu)
        {
            throw StateErrors.Permanent("A VM manages its own swap space. Change it inside the guest.", "swap_mib");
        }

        if (name is not null)
        {
            GuestIdentityRules.ValidateName(name);
        }

        GuestIdentityRules.ValidateTags(tags ?? []);
        var system = new SystemSettings(
            cpuType,
            osType,
            scsiController,
            agent,
            kvm,
            bootOrder,
            startOrder,
            startupDelayS,
            shutdownTimeoutS
        );
        var warnings = await system.CheckAsync(edited, cancellationToken);
        // Notes that were read through Jarvis have their secrets redacted.
        if (ContainsRedaction(description) && !ContainsRedaction(config.Description))
        {
            throw new WrongStateException(
                $"The notes contain {SecretRedactor.Blank} in place of a secret, which would be saved as it is. "
                    + "Edit the notes in Proxmox.",
                "description"
            );
        }

        var change = new GuestConfigChange
        {
            Cores = cores,
            Sockets = sockets,
            MemoryMib = memoryMib,
            SwapMib = swapMib,
            BalloonMib = balloonMib,
            Name = name,
            Tags = await JoinTagsAsync(handle, tags, cancellationToken),
            Description = description,
            OnBoot = onboot,
        };
        var settings = new SettingChanges(handle, config, change, system, unset ?? []);
        var changes = settings.Changes;
        // Tags decide which scopes contain a guest.
        if (AmbientScope.Current?.HasWholeClusters() is false && settings.ChangesTags)
        {
            throw new WrongStateException(
                "Tags cannot be changed with a scope that lists nodes, pools or tags.",
                "tags"
            );
        }

        if (changes.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{handle.DisplayName} already has these settings, or none were specified.");
        }

        warnings =
        [
            .. warnings,
            .. await edited.CheckEditAsync(settings.NewValues, cancellationToken),
            .. GuestMemory.WarnOfExcess(handle.Cluster.Current.Node(edited.Node), handle.Guest.Type, memoryMib),
        ];
        var headline = $"Change the settings of {handle.DisplayName}";
        var plan = new Plan
        {
            Summary = $"{headline}: {settings.Summary}.",
            Headline = headline,
            Changes = changes,
            WarningDetails =
                edited.IsRunning && edited.IsVm && settings.MayNeedRestart
                    ? [.. warnings, "The VM is running, so changes to its hardware may not apply until its next start."]
                    : warnings,
            Undo = $"{UpdateUndo} ({settings.Previous})",
        };
        var request = change with
        {
            Other = settings.SystemValues,
            Delete = settings.DeletedKeys,
            Digest = config.Digest,
        };
        return new(plan, (run, cancellationToken) => UpdateAsync(handle, request, settings, run, cancellationToken));
    }

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description("Grows a guest's disk, but not the file system in a VM. Disks cannot be shrunk.")]
    [Examples(
        "grow the disk of {guest} by {number} GB",
        "resize the root disk of {guest}",
        "make the drive of {guest} bigger",
        "extend rootfs of {guest}",
        "expand scsi0 on {guest}",
        "increase the storage size of {guest} to {number} GB",
        "add {number} GB to the existing disk of {guest}"
    )]
    [ReadBack("the disk's size")]
    [Phrase("grow {disk} of {guest} by {add_gib} GiB")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.ChangesVolumes)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Config.Disk")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<TaskReport>> ResizeDiskAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config key, e.g. scsi0 or rootfs"), ExampleValues("scsi0", "rootfs"), Length(3, 12)] string disk,
        [Range(1, 16_384)] int addGib,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var plan = await DiskResizer.PlanAsync(handle, disk, addGib, cancellationToken);
        var nextStep = (await handle.ReadConfigAsync(cancellationToken)).OsType is ['w', ..]
            ? "Afterwards, extend the volume in Windows under Disk Management."
            : "You will need to grow the partition and the file system inside the guest. Add space does both.";
        if (handle.Type is ApiGuestType.Qemu)
        {
            plan = plan with { WarningDetails = [plan.WarningDetails[0], nextStep, .. plan.WarningDetails.Skip(1)] };
        }

        return new(plan, (run, cancellationToken) => resizer.GrowAsync(handle, disk, addGib, run, cancellationToken));
    }

    private async Task<UpdateReport> UpdateAsync(
        GuestHandle handle,
        GuestConfigChange request,
        SettingChanges settings,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await edits.RunAsync(
            handle,
            $"Updating {handle.DisplayName}",
            [.. settings.Keys],
            settings.DeletedKeys,
            async token =>
            {
                await handle.Client.ChangeGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, request, token);
                return null;
            },
            run,
            cancellationToken
        );
        var pending = await PendingChanges.ReadKeysAsync(handle, cancellationToken);
        await run.RequireAsync(async token =>
        {
            var current = await handle.ReadConfigAsync(token);
            return ConfigReadBacks.Create(
                ResourceRef.FormatGuest(current.Name ?? handle.Guest.Name, handle.Vmid),
                settings.FindDifferingKeys(current),
                pending?.Intersect(settings.Keys).ToList()
            );
        });
        return new([.. settings.NewValues.Keys], pending)
        {
            Previous = settings.Previous,
            Undo = settings.CreateUndo(),
        };
    }

    /// <summary>Returns the tags as Proxmox will store them: in lower case, unless the datacenter's tag style says otherwise.</summary>
    private static async Task<string?> JoinTagsAsync(
        GuestHandle handle,
        IReadOnlyList<string>? tags,
        CancellationToken cancellationToken
    )
    {
        if (tags is null)
        {
            return null;
        }

        var keepsCase =
            !tags.Any(tag => tag.Any(char.IsAsciiLetterUpper))
            || await AreTagsCaseSensitiveAsync(handle, cancellationToken);
        return string.Join(
            ';',
            tags.Select(tag => keepsCase ? tag : tag.ToLowerInvariant()).Distinct(StringComparer.Ordinal)
        );
    }

    private static async Task<bool> AreTagsCaseSensitiveAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        var options = await handle.Client.GetClusterOptionsAsync(cancellationToken);
        return options.GetValueOrDefault("tag-style") is { ValueKind: JsonValueKind.Object } style
            && style.TryGetProperty("case-sensitive", out var flag)
            && flag.ToString() == "1";
    }

    private static bool ContainsRedaction(string? text) =>
        text?.Contains(SecretRedactor.Blank, StringComparison.Ordinal) is true;
}

/// <summary>The changed settings, and those pending until the next start.</summary>
public sealed record UpdateReport(IReadOnlyList<string> Changed, IReadOnlyList<string>? WaitForNextStart)
{
    /// <summary>The values before the change, as text.</summary>
    public string? Previous { get; init; }

    public UndoCall? Undo { get; init; }
}
