using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Cuts the mains power of the simulated UPS, and follows the power plan.</summary>
internal sealed class PowerCutScene(
    DemoSimulator demo,
    DemoPowerPlan plan,
    PowerSequenceStore sequences,
    LongRunTracker runs,
    UpsMonitor upsMonitor,
    IUpsStatusSource upses,
    TimeProvider time
) : Scene
{
    private const int StopStage = 1;
    private const int PowerOffStage = 2;
    private const int WakeStage = 3;
    private const int StartStage = 4;

    public override string Id => "power";

    public override string Title => "Cut the power";

    public override string Summary => "An orderly shutdown, and back again.";

    public override IReadOnlyList<string> Stages =>
        ["On battery", "Stop guests", "Power off", "Wake nodes", "Start guests"];

    public override bool IsExclusive => true;

    public override async Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        if (await plan.EnsureStoredAsync(cancellationToken) is not { Mode: PowerPlanMode.Armed })
        {
            throw new WrongStateException("This scene needs an armed power plan. Arm it on the Power page.");
        }

        var startedAt = time.GetUtcNow();
        await SetPowerCutAsync(true);
        return new(
            async (_, token) =>
            {
                var all = await sequences.ListAsync(cluster.Key, token);
                var sequence = all.Find(s => s.Node is null && s.StartedAt >= startedAt);
                return Describe(cluster, sequence) with
                {
                    Link = new("View Power page", DashboardLinks.Power(cluster.Key)),
                    Skipped = sequence is null ? [] : ListSkipped(cluster, sequence),
                };
            },
            () => SetPowerCutAsync(false)
        );
    }

    /// <summary>If the power returns during the shutdown, the plan leaves out the rest of it.</summary>
    private static int[] ListSkipped(LiveCluster cluster, PowerSequence sequence)
    {
        var wasPoweredOff =
            sequence.Nodes.Any(node => node.PowerOffRequestedAt is not null)
            || cluster.Current.View.Nodes.Any(node => node.StartedAt > sequence.StartedAt);
        if (wasPoweredOff || sequence.State is PowerSequenceState.ShuttingDown)
        {
            return [];
        }

        return sequence.Guests.Any(guest => guest.IsStopRequested)
            ? [PowerOffStage, WakeStage]
            : [StopStage, PowerOffStage, WakeStage, StartStage];
    }

    private Task SetPowerCutAsync(bool isCut)
    {
        demo.SetPowerCut(isCut);
        return upsMonitor.PollAsync(CancellationToken.None);
    }

    private SceneProgress Describe(LiveCluster cluster, PowerSequence? sequence)
    {
        var isOnBattery = upses.All.Any(ups => ups is { Simulated: true, State: UpsState.OnBattery });
        if (sequence is null)
        {
            return isOnBattery
                ? new(
                    SceneState.Playing,
                    0,
                    "The cluster is on battery. The power plan waits to see whether this is only a dip…"
                )
                : new(SceneState.Stopped, 0, "The power came back before the plan had to act.");
        }

        return sequence switch
        {
            { State: PowerSequenceState.Completed } => Finish(sequence.Message ?? "The cluster is running again."),
            { State: PowerSequenceState.Incomplete } => new(
                SceneState.Stopped,
                StartStage,
                sequence.Message ?? "Not everything came back."
            ),
            { State: PowerSequenceState.Starting, Step: <= PowerSequenceStep.Wake } => new(
                SceneState.Playing,
                WakeStage,
                "Waking the nodes with Wake-on-LAN…"
            ),
            { State: PowerSequenceState.Starting } => new(
                SceneState.Playing,
                StartStage,
                "Starting the guests that were running, storage and DNS first…"
            ),
            { Step: < PowerSequenceStep.PowerOff } when isOnBattery => new(
                SceneState.Playing,
                StopStage,
                "The battery is running down. Stopping the guests in order, storage and DNS last…"
            ),
            { Step: < PowerSequenceStep.PowerOff } when runs.IsRunning(sequence) => new(
                SceneState.Playing,
                StopStage,
                "The power is back. Waiting for the guests that are already stopping…"
            ),
            _ when runs.IsRunning(sequence) => new(SceneState.Playing, PowerOffStage, "Finishing the shutdown…"),
            _ when isOnBattery => new(
                SceneState.Waiting,
                WakeStage,
                sequence.ShutdownProblems is [var problem, ..]
                    ? problem
                    : "Every guest and node shut down cleanly, with battery to spare."
            )
            {
                CanRestorePower = true,
            },
            _ => new(
                SceneState.Waiting,
                WakeStage,
                "The power is back. Jarvis starts the cluster once the power has proved stable, or when you ask."
            )
            {
                Call = CreateCall("Start now", $"Start {cluster.Entry.Name}", "start_cluster", []),
            },
        };
    }
}
