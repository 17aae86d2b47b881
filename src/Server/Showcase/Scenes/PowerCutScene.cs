using Jarvis.Safety;
using Jarvis.Server.Automation.Power.Plans;
using Jarvis.Server.Automation.Power.Sequences;
using Jarvis.Server.Clusters.LongRuns;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Demo;
using Jarvis.Server.Platform.Http;
using Jarvis.Server.Ups;

namespace Jarvis.Server.Showcase.Scenes;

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
                };
            },
            () => SetPowerCutAsync(false)
        );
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
                4,
                sequence.Message ?? "Not everything came back."
            ),
            { State: PowerSequenceState.Starting, Step: <= PowerSequenceStep.Wake } => new(
                SceneState.Playing,
                3,
                "Waking the nodes with Wake-on-LAN…"
            ),
            { State: PowerSequenceState.Starting } => new(
                SceneState.Playing,
                4,
                "Starting the guests that were running, storage and DNS first…"
            ),
            { Step: < PowerSequenceStep.PowerOff } when isOnBattery => new(
                SceneState.Playing,
                1,
                "The battery is running down. Stopping the guests in order, storage and DNS last…"
            ),
            _ when runs.IsRunning(sequence) => new(SceneState.Playing, 2, "Finishing the shutdown…"),
            _ when isOnBattery => new(
                SceneState.Waiting,
                3,
                sequence.ShutdownProblems is [var problem, ..]
                    ? problem
                    : "Every guest and node shut down cleanly, with battery to spare."
            )
            {
                CanRestorePower = true,
            },
            _ => new(
                SceneState.Waiting,
                3,
                "The power is back. Jarvis starts the cluster once the power has proved stable, or when you ask."
            )
            {
                Call = CreateCall("Start now", $"Start {cluster.Entry.Name}", "start_cluster", []),
            },
        };
    }
}
