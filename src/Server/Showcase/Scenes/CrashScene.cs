using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Kills a container's process.</summary>
internal sealed class CrashScene(
    DemoSimulator demo,
    IncidentStore incidents,
    RunbookToolInvoker invoker,
    TimeProvider time
) : IncidentScene(incidents, invoker, time)
{
    /// <summary>The monitor takes an earlier stop for a part of the start, and waits minutes for the guest.</summary>
    private static readonly TimeSpan MinUptime = TimeSpan.FromSeconds(60);

    public override string Id => "crash";

    public override string Title => "Crash a guest";

    public override string Summary => "Jarvis finds the cause and restarts it.";

    public override IReadOnlyList<string> Stages => ["Crash", "Detect", "Explain", "Restart", "Verify"];

    public override async Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        var guest = await PickGuestAsync(cluster, targets.Crash, candidate => candidate.Ref, cancellationToken);
        var restore = demo.SaveGuest(guest.Vmid);
        DateTimeOffset? crashedAt = null;
        await CrashIfDueAsync();
        return new(ReadProgressAsync, () =>
        {
            restore();
            return Task.CompletedTask;
        }) { AdvanceAsync = CrashIfDueAsync };

        async Task<bool> CrashIfDueAsync()
        {
            var isSettled = Now - cluster.Current.Guest(guest.Vmid)?.StartedAt >= MinUptime && !IsSettling(cluster);
            if (crashedAt is not null || !isSettled)
            {
                return false;
            }

            crashedAt = Now;
            var clearFault = await demo.AddFaultAsync("guest-crash", PlanText.FormatNumber(guest.Vmid));
            await clearFault();
            return true;
        }

        Task<SceneProgress> ReadProgressAsync(Caller _, CancellationToken token) =>
            crashedAt is { } since
                ? ReadAsync(cluster, guest.Ref, since, $"{guest.DisplayName} has crashed.", Describe, token)
                : Task.FromResult(
                    new SceneProgress(
                        SceneState.Playing,
                        0,
                        $"{guest.DisplayName} has only just started. It will crash within two minutes…"
                    )
                );

        string Describe(Incident incident) =>
            $"{incident.LikelyCause} Jarvis restarted {guest.DisplayName} and verified that it is running.".TrimStart();
    }
}
