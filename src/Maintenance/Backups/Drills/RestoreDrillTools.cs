using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The tool that tests whether a backup restores and boots.</summary>
internal sealed class RestoreDrillTools(
    TargetResolver resolver,
    DrillPlanner planner,
    DrillRunner runner,
    DrillVmidPicker vmidPicker,
    NodeShellService shellService
)
{
    private const int TwelveHours = 43_200;

    [Tool(Tier.Red, Scope = ScopeAccess.WholeClusters, TimeoutSeconds = TwelveHours, Raise = nameof(RaiseTestRestore))]
    [Description(
        "Runs a restore test: restores a guest's backup to an isolated temporary guest, checks that it boots, "
            + "and deletes it. The guest itself is not changed."
    )]
    [Examples(
        "test the backup of {guest}",
        "run a restore drill for {guest}",
        "check that {guest} really boots from its backup",
        "do a trial restore of {guest}",
        "prove that the backup of {guest} works",
        "disaster recovery test"
    )]
    [ReadBack("the temporary guest's boot, and its VMID after the cleanup")]
    [Title("Run restore test")]
    [Phrase("run a restore test of {guest}")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.TestsRestore | ToolTraits.EndsWithTask)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Backup")]
    [NeedsPrivileges(AclPaths.AnyGuest, "VM.Allocate")]
    [NeedsPrivileges(AclPaths.AnyStorage, "Datastore.AllocateSpace")]
    public async Task<Planned<RestoreDrill>> TestRestoreAsync(
        [Target(Kind.Guest, Effect = Effect.Reads, OnAnyNode = true)] GuestRef guest,
        [Description("default: the newest backup")] VolumeId? volume = null,
        [Description("default: the guest's node")] NodeName? node = null,
        [Description("for the temporary disks")] StorageId? storage = null,
        [Description("shell command that must succeed in the temporary guest"), Length(1, 1000)] string? command = null,
        [Description("seconds"), Range(DrillBootChecker.MinUptimeSeconds, 3600)] int bootTimeoutS = 300,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var source = resolver.GetGuest(guest, cluster);
        var spec = await planner.PlanAsync(source, volume?.Value, node?.Value, storage?.Value, cancellationToken);
        var check = CreateArguments(spec, command) is null ? "check that it comes up" : $"run the command {command}";
        List<PlanWarning> warnings = [];
        if (source.Type is ApiGuestType.Qemu && !spec.Config.HasAgent)
        {
            warnings.Add("The VM has no guest agent, so the restore test can restore and start it, but cannot pass.");
        }

        if (spec.Config.Name is { } name && name != source.Guest.Name)
        {
            warnings.Add($"The backup is of a guest named {name}. It may be another guest with the same VMID.");
        }

        if (BackupTools.DescribeDroppedSettings(spec.Config.Settings.Keys) is { } dropped)
        {
            warnings.Add(dropped);
        }

        var plan = new Plan
        {
            Summary =
                $"Restore {BackupTools.DescribeBackup(source.Cluster, spec.Backup)} to a temporary guest on "
                + $"{spec.Node}, boot it without network or host devices, {check}, then delete it.",
            Changes =
            [
                new($"Temporary disks on {spec.Storage}", null, $"up to {Sizes.FormatGib(spec.RequiredBytes)}"),
                new("Temporary VMID", null, await vmidPicker.DescribeRangeAsync(spec.Source, cancellationToken)),
            ],
            Touches = [new(new(Kind.Node, spec.Node, source.Cluster.Key), Effect.Adds)],
            Binds = [spec.Backup.VolId, spec.Node, spec.Storage],
            // A job can test the backup that one of its earlier steps creates.
            BindsOnlyState = true,
            WarningDetails = warnings,
            Undo = "not needed: the temporary guest will be deleted",
        };
        return new(plan, (run, cancellationToken) =>
            TestAsync(guest, cluster, spec, command, TimeSpan.FromSeconds(bootTimeoutS), run, cancellationToken)
        );
    }

    // Root in a privileged container can reach the host, so a command needs the same approval as in any guest.
    private static Raised? RaiseTestRestore(string? command) =>
        command is null
            ? null
            : ShellTools.RaiseExecuteCommand(command)
                ?? new(Tier.Orange, "the command runs as root in the restored guest");

    private IReadOnlyList<string>? CreateArguments(DrillSpec spec, string? command)
    {
        if (command is null)
        {
            return null;
        }

        if (spec.Source.Type is ApiGuestType.Lxc)
        {
            shellService.GetContainerHostShell(
                spec.Source with
                {
                    Guest = spec.Source.Guest with { Node = spec.Node },
                }
            );
        }
        else if (!spec.Config.HasAgent)
        {
            throw new WrongStateException(
                $"Cannot run a command in a copy of {spec.Source.Guest.DisplayName}: the backup has no guest agent enabled.",
                "command"
            );
        }

        return spec.Config.OsType is ['w', ..]
            ? ["powershell.exe", "-NoProfile", "-NonInteractive", "-Command", command]
            : ["sh", "-c", command];
    }

    private async Task<RestoreDrill> TestAsync(
        GuestRef guest,
        ClusterKey? cluster,
        DrillSpec planned,
        string? command,
        TimeSpan bootTimeout,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        using var longRun = await runner.BeginAsync(planned.Source.Cluster.Key, run, cancellationToken);

        // After the wait for other tests, the checks are repeated. The backup stays, even if a newer one has appeared.
        var source = resolver.GetGuest(guest, cluster);
        var spec = await planner.PlanAsync(
            source,
            planned.Backup.VolId,
            planned.Node,
            planned.Storage,
            cancellationToken
        );
        var check = new BootCheck(CreateArguments(spec, command), bootTimeout);
        var drill = await runner.RunAsync(spec, check, run, longRun, cancellationToken);
        if (drill.Result is RestoreDrillResult.Passed)
        {
            await run.VerifyAsync(async token =>
                await source.Client.IsVmidFreeAsync(drill.TemporaryVmid, token)
                    ? Verification.Verified("the restored guest booted and no longer exists")
                    : Verification.NotConfirmed(
                        $"the restored guest booted, but still exists as guest {drill.TemporaryVmid}"
                    )
            );
        }

        var leftover = drill.CleanupMessage is null
            ? ""
            : $" Temporary guest {drill.TemporaryVmid} has not been removed: {drill.CleanupMessage}";
        if (drill.Result is not RestoreDrillResult.Passed)
        {
            throw new TaskFailedException(
                $"The restore test of {source.Guest.DisplayName} did not pass. {drill.Message}{leftover}"
            );
        }

        if (drill.CleanupMessage is not null)
        {
            run.RecordFailedStep(["Restore and boot the backup", "Delete the temporary guest"], 1);
            throw new TaskFailedException($"The restore test of {source.Guest.DisplayName} passed.{leftover}");
        }

        return drill;
    }
}
