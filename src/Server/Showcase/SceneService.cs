using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Starts, follows and resets the scenes. Like the simulator's state, theirs is lost with a restart.</summary>
internal sealed class SceneService(
    IEnumerable<Scene> scenes,
    DemoSimulator demo,
    LiveClusters clusters,
    PowerSequenceStore sequences,
    TimeProvider time
) : IDisposable
{
    /// <summary>A scene that nobody follows any more must not keep the monitor busy.</summary>
    private static readonly TimeSpan MaxThresholdWait = TimeSpan.FromMinutes(10);

    private static readonly ApiError NotFound = ApiError.NotFound("SCENE_UNKNOWN", "No running demo has this scene.");

    private readonly SemaphoreSlim _lock = new(1, 1);
    private readonly ConditionalWeakTable<LiveCluster, ConcurrentDictionary<Scene, Play>> _plays = [];

    /// <summary>The demo's cluster, or null unless it is a showcase.</summary>
    public LiveCluster? Cluster => demo.ShowcaseScenario is null ? null : clusters.Find(DemoSimulator.Key);

    /// <summary>Whether a scene waits for a threshold alert to begin or to end.</summary>
    public bool AwaitsThreshold =>
        Cluster is { } cluster
        && GetPlays(cluster)
            .Any(play =>
                play.Key.CrossesThreshold
                && play.Value.Result is null
                && time.GetElapsedTime(play.Value.StartedAt) < MaxThresholdWait
            );

    public async Task<SceneList> ListAsync(Caller caller, CancellationToken cancellationToken)
    {
        List<SceneView> views = [];
        if (Cluster is { } cluster)
        {
            foreach (var scene in scenes)
            {
                var progress = await ReadAsync(cluster, scene, caller, cancellationToken);
                views.Add(new(scene.Id, scene.Title, scene.Summary, scene.Stages, progress));
            }
        }

        return new(views);
    }

    /// <summary>Starts a scene, after resetting its earlier run. Returns null on success.</summary>
    public Task<ApiError?> StartAsync(string id, Caller caller, CancellationToken cancellationToken) =>
        ChangeAsync(
            id,
            async (cluster, scene) =>
            {
                await RequireFreeAsync(cluster, scene, caller, cancellationToken);
                await ResetAsync(cluster, scene, caller, cancellationToken);
                // Another scene may have restarted the guests a moment ago.
                await PollAsync(cluster);
                var run = await scene.StartAsync(
                    cluster,
                    SceneTargets.For(demo.ShowcaseScenario ?? ""),
                    cancellationToken
                );
                GetPlays(cluster)[scene] = new(run, time.GetTimestamp());
                await PollAsync(cluster);
            },
            cancellationToken
        );

    /// <summary>Returns null on success, also if the scene has not been started.</summary>
    public Task<ApiError?> ResetAsync(string id, Caller caller, CancellationToken cancellationToken) =>
        ChangeAsync(id, (cluster, scene) => ResetAsync(cluster, scene, caller, cancellationToken), cancellationToken);

    /// <summary>Injects the faults that had to wait.</summary>
    public async Task AdvanceAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            foreach (var play in GetPlays(cluster).Values)
            {
                if (play.Run.AdvanceAsync is { } advance && await advance())
                {
                    await PollAsync(cluster);
                }
            }
        }
        finally
        {
            _lock.Release();
        }
    }

    public void Dispose() => _lock.Dispose();

    private static bool IsUnfinished(SceneProgress? progress) =>
        progress?.State is SceneState.Playing or SceneState.Waiting;

    private ConcurrentDictionary<Scene, Play> GetPlays(LiveCluster cluster) => _plays.GetOrCreateValue(cluster);

    private async Task<ApiError?> ChangeAsync(
        string id,
        Func<LiveCluster, Scene, Task> change,
        CancellationToken cancellationToken
    )
    {
        if (Cluster is not { } cluster || scenes.FirstOrDefault(scene => scene.Id == id) is not { } found)
        {
            return NotFound;
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            await change(cluster, found);
            return null;
        }
        catch (WrongStateException e)
        {
            return ApiError.Conflict("SCENE_BLOCKED", e.Message);
        }
        finally
        {
            _lock.Release();
        }
    }

    private async Task<SceneProgress?> ReadAsync(
        LiveCluster cluster,
        Scene scene,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!GetPlays(cluster).TryGetValue(scene, out var play))
        {
            return null;
        }

        var progress = play.Result ?? await play.Run.ReadAsync(caller, cancellationToken);
        if (progress.State is SceneState.Done)
        {
            play.Result = progress;
        }

        return progress;
    }

    private async Task RequireFreeAsync(
        LiveCluster cluster,
        Scene scene,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        foreach (var other in scenes.Where(other => other == scene || other.IsExclusive || scene.IsExclusive))
        {
            if (IsUnfinished(await ReadAsync(cluster, other, caller, cancellationToken)))
            {
                throw new WrongStateException($"“{other.Title}” is still playing. Finish or reset it first.");
            }
        }

        if (await sequences.FindOpenAsync(cluster.Key, null, cancellationToken) is not null)
        {
            throw new WrongStateException("The demo has not finished starting after a shutdown. See the Power page.");
        }

        if (cluster.Entry.Paused || TargetResolver.GetReadProblem(cluster) is not null)
        {
            throw new WrongStateException(
                "The demo is paused or does not respond yet. Try again when it shows its nodes."
            );
        }
    }

    private async Task ResetAsync(LiveCluster cluster, Scene scene, Caller caller, CancellationToken cancellationToken)
    {
        if (
            scene.RunsAction
            && await ReadAsync(cluster, scene, caller, cancellationToken) is { State: SceneState.Playing }
        )
        {
            throw new WrongStateException($"“{scene.Title}” is changing its guest. Reset it when it has finished.");
        }

        if (GetPlays(cluster).TryRemove(scene, out var play))
        {
            await play.Run.UndoAsync();
            await PollAsync(cluster);
        }
    }

    /// <summary>Saves the visitor the wait for pvestatd and the next poll.</summary>
    private async Task PollAsync(LiveCluster cluster)
    {
        demo.ReportStatus();
        await cluster
            .RefreshAsync()
            .WaitAsync(TimeSpan.FromSeconds(3), time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private sealed record Play(SceneRun Run, long StartedAt)
    {
        /// <summary>The progress at the end, which later changes of the cluster do not undo.</summary>
        public SceneProgress? Result { get; set; }
    }
}
