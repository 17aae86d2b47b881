using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Automation.Bulk;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Hosts.Tools;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Operations;
using Jarvis.Server.Operations.Migration;
using Jarvis.Server.Operations.Packages;
using Jarvis.Server.Operations.Snapshots;
using GuestStatus = Jarvis.Server.Clusters.State.GuestStatus;
using ResourceRef = Jarvis.Server.Clusters.State.ResourceRef;

namespace Jarvis.Server.Automation.GuestUpdates;

/// <summary>Finds the guests that can be updated, and describes what a rollback would and would not restore.</summary>
internal sealed class GuestUpdatePlanner(
    NodeShellService shellService,
    GuestAptRunner apt,
    ManagedSnapshotService snapshots,
    Lazy<IGuestServiceChecks> checks
)
{
    private const int MaxParallelReads = 4;
    private const int MaxListedMounts = 20;

    /// <summary>Binds the approval to the guests for which the plan announced a rollback.</summary>
    public static string GetRollbackBinding(int vmid) => $"may roll back {PlanText.FormatNumber(vmid)}";

    public static string GetSkipBinding(int vmid) => $"skip {PlanText.FormatNumber(vmid)}";

    /// <exception cref="WrongStateException">None of the guests can be updated.</exception>
    public async Task<Plan> CreateAsync(
        IReadOnlyList<GuestHandle> guests,
        UpgradeOptions options,
        bool reboot,
        bool rollback,
        IReadOnlyList<VmId> scheduledRollback,
        bool deleteSnapshot,
        CancellationToken cancellationToken
    )
    {
        var candidates = guests.Select(handle => new Candidate(handle)).ToList();
        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxParallelReads,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(candidates, parallel, ReadConfigAsync);
        await OptionalPlanRead.TryAsync(
            async token =>
            {
                parallel.CancellationToken = token;
                await Parallel.ForEachAsync(candidates.Where(c => c.SkipReason is null), parallel, InspectAsync);
                return true;
            },
            OptionalPlanRead.Timeout,
            cancellationToken
        );

        var planned = candidates.FindAll(c => c.SkipReason is null);
        var skipped = candidates.FindAll(c => c.SkipReason is not null);
        if (planned.Count == 0)
        {
            throw new WrongStateException(
                string.Join(
                    ' ',
                    skipped.Take(20).Select(c => $"Cannot update {c.Handle.Guest.DisplayName}. {c.SkipReason}")
                )
            );
        }

        var retention = await snapshots.DescribeRetentionAsync(guests[0].Cluster.Key, cancellationToken);
        var reversible = planned.FindAll(c => rollback && c.Checks > 0);
        var subject = planned is [var only] ? only.Handle.DisplayName : $"{planned.Count} guests, one at a time";
        return new()
        {
            Summary =
                $"Update {subject}: confirm that the service checks pass, create a snapshot, "
                + (options.SecurityOnly ? "install the security updates, " : "upgrade all packages, ")
                + (reboot ? "reboot if needed, " : "do not reboot, ")
                + "and run the checks again.",
            Changes = [.. planned.Select(c => new Change(c.Handle.DisplayName, null, DescribeChange(c, rollback)))],
            Touches =
            [
                .. planned.Select(c => new PlannedTarget(
                    new(Kind.Guest, PlanText.FormatNumber(c.Handle.Vmid), c.Handle.Cluster.Key),
                    Effect.Interrupts
                )),
            ],
            Warnings =
            [
                .. planned.Select(c => c.ReleaseWarning).OfType<string>(),
                .. options.Describe(),
                .. DescribeRollback(
                    rollback,
                    [.. scheduledRollback.Select(id => ResourceRef.Guest(id.Value).Describe(guests[0].Cluster.Current))]
                ),
                .. planned.SelectMany(DescribeGuest),
                deleteSnapshot
                    ? "The snapshot is deleted once the service checks have verified the update. After any other "
                        + $"result, or without a service check, it is kept {retention}."
                    : $"The snapshot is kept {retention}.",
                .. planned.SelectMany(c => c.SnapshotWarnings),
                .. skipped.Select(c => BulkPreflight.SkipPrefix(c.Handle.Guest) + c.SkipReason),
                "apt installs the updates that are available at run time and removes no package. Services that use them will restart.",
            ],
            Duration = "a few minutes per guest",
            Undo = deleteSnapshot
                ? "none after a verified update; otherwise, roll back to the snapshot (jarvis-…)"
                : "roll back to the snapshot (jarvis-…)",
            Binds =
            [
                .. planned.Select(c => c.ReleaseWarning).OfType<string>(),
                .. reversible.Select(c => GetRollbackBinding(c.Handle.Vmid)),
                .. skipped.Select(c => GetSkipBinding(c.Handle.Vmid)),
            ],
        };
    }

    /// <summary>Lists the settings whose data a snapshot does not contain.</summary>
    internal static List<string> FindExternalSettings(IReadOnlyDictionary<string, string> settings) =>
        [
            .. GuestDevice
                .From(settings)
                .Select(device => device.Key)
                .Concat(settings.Keys.Where(key => key is "lxc"))
                .Order(StringComparer.Ordinal)
                .Select(key => key is "lxc" ? "any lxc.mount.entry" : key),
        ];

    private static string DescribeChange(Candidate candidate, bool rollback) =>
        (candidate.Checks, rollback) switch
        {
            (0, _) => "upgraded, not verified",
            (_, true) => "upgraded, or rolled back if a service check fails",
            _ => "upgraded and checked, without automatic rollback",
        };

    private static string[] DescribeRollback(bool rollback, List<string> optedIn) =>
        rollback
            ?
            [
                "If a service check keeps failing afterwards, Jarvis rolls the guest back without asking again. "
                    + "A rollback stops the guest and discards everything written to its disks since the snapshot.",
                .. optedIn.Count == 0
                    ? (string[])[]
                    : [$"A scheduled run rolls back only these guests: {string.Join(", ", optedIn)}."],
            ]
            : ["Automatic rollback is off. A manual rollback discards everything written since the snapshot."];

    private static IEnumerable<string> DescribeGuest(Candidate candidate)
    {
        var name = candidate.Handle.Guest.DisplayName;
        if (candidate.Checks == 0)
        {
            yield return $"No service check exists for {name}: its update will be reported as not verified, and never "
                + "rolled back automatically.";
        }

        List<string> uncovered = [.. candidate.ExternalSettings, .. candidate.System?.SharedMounts ?? []];
        if (uncovered.Count > 0)
        {
            var more = uncovered.Count > MaxListedMounts ? $" and {uncovered.Count - MaxListedMounts} more" : "";
            yield return $"A rollback of {name} does not cover: {string.Join(", ", uncovered.Take(MaxListedMounts))}{more}.";
        }

        if (candidate.System is null)
        {
            yield return $"Could not read the mounts inside {name}. A rollback does not cover network shares.";
        }
    }

    private async ValueTask ReadConfigAsync(Candidate candidate, CancellationToken cancellationToken)
    {
        var handle = candidate.Handle;
        if (handle.Guest.Status is not GuestStatus.Running)
        {
            candidate.SkipReason = "It is not running.";
            return;
        }

        try
        {
            var config = await handle.Client.GetGuestConfigNowAsync(
                handle.Guest.Node,
                handle.Type,
                handle.Vmid,
                cancellationToken
            );
            candidate.SkipReason = FindAptObstacle(handle, config) ?? FindSnapshotObstacle(handle, config);
            candidate.SnapshotWarnings = MigrationRules.WarnOfSnapshot(handle, config);
            candidate.ExternalSettings = FindExternalSettings(config.Settings);
            candidate.Checks = (await checks.Value.ListAsync(handle.Cluster.Key, handle.Vmid, cancellationToken)).Count;
            if (candidate.SkipReason is null && handle.Type is GuestType.Lxc)
            {
                shellService.GetContainerHostShell(handle);
            }
        }
        catch (WrongStateException e)
        {
            candidate.SkipReason = e.Message;
        }
    }

    private async ValueTask InspectAsync(Candidate candidate, CancellationToken cancellationToken)
    {
        try
        {
            candidate.System = await apt.InspectAsync(candidate.Handle, cancellationToken);
            candidate.SkipReason = candidate.System.UsesApt ? null : GuestSystem.UnsupportedReason;
            if (candidate.System.UsesApt)
            {
                candidate.ReleaseWarning = await apt.FindReleaseWarningAsync(
                    candidate.Handle,
                    candidate.System,
                    cancellationToken
                );
            }
        }
        catch (Exception e) when (GuestAptRunner.IsCommandError(e))
        {
            // The plan warns that the mounts are unknown, and the run reports the error before it changes anything.
        }
    }

    /// <summary>Returns why apt cannot run in the guest, as far as its configuration shows.</summary>
    internal static string? FindAptObstacle(GuestHandle handle, GuestConfig config)
    {
        // Every Windows OS type starts with a w, and no other type does.
        if (config.OsType is ['w', ..])
        {
            return GuestSystem.UnsupportedReason;
        }

        if (handle.Type is GuestType.Qemu && !config.HasAgent)
        {
            return "It has no guest agent. Install qemu-guest-agent and enable it in the VM's options.";
        }

        return null;
    }

    private static string? FindSnapshotObstacle(GuestHandle handle, GuestConfig config) =>
        SnapshotRules.FindObstacle(handle, config) is { } obstacle
            ? $"Proxmox cannot create a snapshot of it: {obstacle}."
            : null;

    private sealed class Candidate(GuestHandle handle)
    {
        public GuestHandle Handle => handle;
        public string? SkipReason { get; set; }
        public int Checks { get; set; }
        public List<string> ExternalSettings { get; set; } = [];
        public IReadOnlyList<string> SnapshotWarnings { get; set; } = [];
        public string? ReleaseWarning { get; set; }
        public GuestSystem? System { get; set; }
    }
}
