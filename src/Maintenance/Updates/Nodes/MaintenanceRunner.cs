using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>How far a maintenance has come.</summary>
internal sealed record MaintenanceProgress
{
    public List<MaintenanceStep> Completed { get; init; } = [];

    /// <summary>The VMIDs of the guests that leave the node.</summary>
    public required IReadOnlyList<int> Migrated { get; init; }

    /// <summary>The VMIDs of the guests that were running on the node when it rebooted.</summary>
    public List<int> Interrupted { get; init; } = [];

    /// <summary>The kernel that the upgrade has found to boot next, or null.</summary>
    public string? NextKernel { get; set; }
}

/// <summary>
/// One approved maintenance of a node. <c>Upgrade</c> is null if the packages stay as they are. <c>Pending</c> is the
/// reboot with which it continues after a restart of Jarvis, or null.
/// </summary>
internal sealed record Maintenance(
    NodeName Node,
    ClusterKey? Key,
    AssignmentRequest Drain,
    UpgradeOptions? Upgrade,
    bool Restart,
    ToolRun Run,
    PendingReboot? Pending
)
{
    public LiveCluster Cluster => Drain.Cluster;

    /// <summary>The other nodes that were online at the start.</summary>
    public IReadOnlyList<string> OtherNodes { get; } = RebootTools.GetOtherOnlineNodes(Drain.Cluster, Node);

    public MaintenanceProgress Progress { get; } =
        Pending?.Earlier.Progress is { } json
            ? JsonSerializer.Deserialize(json, EarlierWorkJson.Default.MaintenanceProgress)!
            : new() { Migrated = [.. Drain.Guests.Select(guest => guest.Vmid)] };

    /// <summary>Returns the current state of the guests, without those that have taken over a VMID meanwhile.</summary>
    public List<GuestView> Find(IEnumerable<int> vmids) =>
        [
            .. vmids
                .Where(vmid => Pending is null || !Cluster.Ledger.IsEarlierRecord(vmid, Pending.RequestedAt))
                .Select(Cluster.Current.Guest)
                .OfType<GuestView>()
                .Where(guest => !guest.Missing),
        ];

    public List<GuestView> FindElsewhere(IEnumerable<int> vmids) => Find(vmids).FindAll(g => g.Node != Node.Value);
}

/// <summary>Runs the steps of a node's maintenance, and stops at the first failure.</summary>
internal sealed class MaintenanceRunner(
    TargetResolver resolver,
    NodeShellService shellService,
    PackageUpgrader upgrader,
    DrainPlanner drains,
    NodeDrainer drainer,
    HaMaintenanceMode haMode,
    RebootTools reboots,
    NodeRebootRunner rebootRunner,
    ProxmoxTaskRunner taskRunner
)
{
    private const string NoGuests = "No guests to migrate.";

    public async Task<List<MaintenanceStep>> RunAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var (cluster, node, run) = (maintenance.Cluster, maintenance.Node.Value, maintenance.Run);
        var blocker = shellService.GetUpgradeBlocker(cluster, node);
        if (maintenance.Upgrade is { } options && blocker is null && maintenance.Pending is null)
        {
            // A failed refresh or a half-configured package must not leave the node drained.
            await upgrader.PrepareAsync(GetHost(maintenance), options, run, cancellationToken);
        }

        Step[] steps =
        [
            new("Migrate guests away", DrainAsync),
            new("Update packages", maintenance.Upgrade is null ? null : UpgradeAsync) { Blocker = blocker },
            new("Reboot", maintenance.Restart ? RebootAsync : null),
            new("Bring guests back", ReturnGuestsAsync),
        ];
        run.Expect("Completed", "step", steps.Where(step => step.RunAsync is not null).Select(step => step.Name));
        var completed = maintenance.Progress.Completed;
        foreach (var (index, step) in steps.Index().Skip(completed.Count))
        {
            run.Step = $"{step.Name}, step {index + 1} of {steps.Length}.";
            run.Progress("");
            try
            {
                completed.Add(await RunStepAsync(maintenance, step, cancellationToken));
            }
            catch (Exception e)
            {
                var cancelled = e is OperationCanceledException;
                var reason = cancelled ? "cancelled. Work in progress may continue." : e.Message;
                reason = await haMode.EndEarlyAsync(cluster, node, run, reason);
                await taskRunner.RefreshClusterAsync(cluster, resolver.GetClient(cluster));
                var message = DescribeFailure(maintenance, completed, $"{step.Name}: {reason}");
                throw cancelled || e is OutcomeUnknownException
                    ? new OutcomeUnknownException(message, e)
                    : new TaskFailedException(message);
            }
        }

        await taskRunner.RefreshClusterAsync(cluster, resolver.GetClient(cluster));
        run.Conclude(VerifyEnd(maintenance, isUpgraded: maintenance.Upgrade is not null && blocker is null));
        return completed;
    }

    private static async Task<MaintenanceStep> RunStepAsync(
        Maintenance maintenance,
        Step step,
        CancellationToken cancellationToken
    )
    {
        var run = maintenance.Run;
        if (step.RunAsync is null)
        {
            return new(step.Name, "Not requested.");
        }

        if (step.Blocker is { } blocker)
        {
            // A blocker without a cause is a simulated node, which has no packages to miss.
            run.Record(
                blocker.Cause is null
                    ? TargetResult.Excluded(step.Name, blocker.Reason)
                    : TargetResult.Skipped(step.Name, blocker.Reason)
            );
            return new(step.Name, $"Skipped. {blocker.Reason}") { Skipped = true };
        }

        run.Begin(step.Name);
        var detail = await step.RunAsync(maintenance, cancellationToken);
        run.Record(detail is null ? TargetResult.Excluded(step.Name, NoGuests) : TargetResult.Done(step.Name, detail));
        return new(step.Name, run.Redact(detail ?? NoGuests));
    }

    private async Task<string?> DrainAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var (request, run) = (maintenance.Drain, maintenance.Run);
        var drain = await drains.ReplanAsync(maintenance.Node.Value, request, run, cancellationToken);
        var report = await drainer.DrainAsync(request.Cluster, drain, request.Policy, run, cancellationToken);
        return report.Guests.Count == 0 ? null : DescribeMigrated(report.Guests.Count) + report.DescribeDeletions();
    }

    private async Task<string?> UpgradeAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var report = await upgrader.RunAsync(
            GetHost(maintenance),
            maintenance.Upgrade!,
            maintenance.Run,
            cancellationToken
        );
        maintenance.Progress.NextKernel = report.NewestKernel;
        var pendingReboot = !maintenance.Restart && report.NeedsRestart is true ? " A reboot is pending." : "";
        return report.Describe(maintenance.Restart) + pendingReboot;
    }

    private async Task<string?> RebootAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var report = await (
            maintenance.Pending is { } pending
                ? rebootRunner.ContinueAsync(pending, maintenance.Run, cancellationToken)
                : StartRebootAsync(maintenance, cancellationToken)
        );
        return $"The node was {report.Describe()}.";
    }

    private Task<RebootReport> StartRebootAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var progress = maintenance.Progress;
        progress.Interrupted.AddRange(
            from guest in maintenance.Cluster.Current.View.Guests
            where guest.Node == maintenance.Node.Value && guest.MayBeRunning()
            select guest.Vmid
        );
        return reboots.CheckAndRebootAsync(
            maintenance.Node,
            maintenance.Run,
            maintenance.OtherNodes,
            progress.Migrated,
            new(progress.NextKernel, JsonSerializer.Serialize(progress, EarlierWorkJson.Default.MaintenanceProgress)),
            0,
            maintenance.Key,
            cancellationToken
        );
    }

    private async Task<string?> ReturnGuestsAsync(Maintenance maintenance, CancellationToken cancellationToken)
    {
        var (cluster, node) = (maintenance.Cluster, maintenance.Node.Value);
        var away = maintenance.FindElsewhere(maintenance.Progress.Migrated);
        var stopped = maintenance
            .Find(maintenance.Progress.Interrupted)
            .FindAll(guest => guest.Status is GuestStatus.Stopped && guest.Node == node);
        var batch = new MigrationBatch(cluster, node, maintenance.Drain.Policy, maintenance.Run)
        {
            Total = away.Count + stopped.Count,
        };
        await drainer.ReturnAsync(batch, [.. away, .. stopped], cancellationToken);
        List<string> sentences = away.Count == 0 ? [] : [DescribeMigrated(away.Count)];
        if (stopped.Count > 0)
        {
            var names = PlanText.FormatList(stopped.Select(guest => guest.DisplayName));
            sentences.Add($"Started the guests that do not start at boot: {names}.");
        }

        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    /// <summary>Each step has been read back by now, so this states the end instead of the steps.</summary>
    private static Verification VerifyEnd(Maintenance maintenance, bool isUpgraded)
    {
        var guests = maintenance.Progress.Migrated.Concat(maintenance.Progress.Interrupted).ToList();
        var work = (isUpgraded, maintenance.Restart) switch
        {
            (true, true) => "was updated and rebooted",
            (true, false) => "was updated",
            (false, true) => "was rebooted",
            _ => "is online",
        };
        if (maintenance.FindElsewhere(guests) is { Count: > 0 } away)
        {
            return Verification.NotConfirmed($"{maintenance.Node} {work}, but not all guests are back: {Locate(away)}");
        }

        var back = guests.Count switch
        {
            0 => "",
            1 => "; its guest is back",
            var count => $"; its {count} guests are back",
        };
        return Verification.Verified($"{maintenance.Node} {work}{back}");
    }

    private static string DescribeFailure(Maintenance maintenance, List<MaintenanceStep> completed, string failure)
    {
        var node = maintenance.Node.Value;
        var away = maintenance.FindElsewhere(maintenance.Progress.Migrated);
        string[] sentences =
        [
            failure,
            .. completed.Select(s => $"Earlier step: {s.Description}: {s.Detail}"),
            $"{node} is {maintenance.Cluster.Current.Node(node)?.Status.ToString().ToLowerInvariant() ?? "unknown"}.",
            away.Count == 0
                ? "None of its guests is on another node."
                : $"On other nodes: {Locate(away)}. {DescribeReturn(away)}",
        ];
        return string.Join(' ', sentences);
    }

    /// <summary>Says what happens to the guests that an unfinished maintenance has left on other nodes.</summary>
    internal static string DescribeReturn(IEnumerable<GuestView> away) =>
        away.Any(HaMigrationRules.IsRunningUnderHa)
            ? "They stay there until you migrate them back, or HA returns its own."
            : "They stay there until you migrate them back.";

    private static string Locate(IEnumerable<GuestView> guests) =>
        PlanText.FormatList(guests.Select(guest => $"{guest.DisplayName} on {guest.Node}"));

    private static string DescribeMigrated(int guests) => $"Migrated {Plural.Format(guests, "guest")}.";

    private SshAptHost GetHost(Maintenance maintenance) =>
        upgrader.GetHost(shellService.GetShell(maintenance.Cluster, maintenance.Node.Value));

    /// <summary><c>RunAsync</c> is null for a step that was not requested. It returns null if no guest was concerned.</summary>
    private sealed record Step(string Name, Func<Maintenance, CancellationToken, Task<string?>>? RunAsync)
    {
        public UpgradeBlocker? Blocker { get; init; }
    }
}
