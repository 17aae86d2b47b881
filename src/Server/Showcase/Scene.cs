using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>A scene that has been started.</summary>
/// <param name="ReadAsync">Derives the progress from what the caller may see. It changes nothing.</param>
/// <param name="UndoAsync">Clears the fault, and restores what the scene has changed in the simulator.</param>
internal sealed record SceneRun(Func<Caller, CancellationToken, Task<SceneProgress>> ReadAsync, Func<Task> UndoAsync)
{
    /// <summary>Called every few seconds, for a fault that must wait. Returns whether it has changed the simulator.</summary>
    public Func<Task<bool>>? AdvanceAsync { get; init; }
}

/// <summary>
/// Something that a visitor can try in the demo. A scene only injects a fault into the simulator or suggests a call, and
/// then watches. Detection, approval, fix and verification are the product's own.
/// </summary>
internal abstract class Scene
{
    public abstract string Id { get; }

    public abstract string Title { get; }

    public abstract string Summary { get; }

    public abstract IReadOnlyList<string> Stages { get; }

    /// <summary>Whether the scene needs the whole cluster, so that no other can play meanwhile.</summary>
    public virtual bool IsExclusive => false;

    /// <summary>Whether a reset must wait while the scene plays, because an approved action is changing its guest.</summary>
    public virtual bool RunsAction => false;

    /// <summary>Whether the scene waits for a threshold alert.</summary>
    public virtual bool CrossesThreshold => false;

    /// <exception cref="WrongStateException">The cluster is not in a state for the scene. Nothing was changed.</exception>
    public abstract Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the first usable guest.</summary>
    protected static GuestView PickGuest(LiveCluster cluster, IReadOnlyList<int> vmids) =>
        vmids
            .Select(vmid => cluster.Current.Guest(vmid))
            .FirstOrDefault(guest => guest is { Missing: false, Status: GuestStatus.Running, Lock: null })
        ?? throw new WrongStateException(
            $"This scene needs {cluster.Current.Guest(vmids[0])?.DisplayName ?? $"guest {vmids[0]}"} to be running and unlocked. "
                + "Start it, or restart Jarvis to get a fresh demo."
        );

    protected static SceneCall CreateCall(string label, string title, string tool, JsonObject arguments) =>
        new(label, new(tool, arguments.ToJsonString(), title));

    protected SceneProgress Finish(string message) => new(SceneState.Done, Stages.Count, message);
}
