using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>Adds the settings that a tool has changed to the change timeline. It never fails the action.</summary>
internal interface ISettingChangeLog
{
    /// <summary>
    /// Call it before a change of a storage or a node's network, which the timeline also polls, and dispose the result
    /// after <see cref="RecordAsync"/>. The change then appears once, and apart from earlier changes by others.
    /// </summary>
    /// <remarks><paramref name="node"/> is the node whose network changes, or null for a storage.</remarks>
    Task<IAsyncDisposable?> BeginAsync(
        LiveCluster cluster,
        string? node,
        Caller caller,
        CancellationToken cancellationToken
    );

    Task RecordAsync(
        LiveCluster cluster,
        SettingChangeRecord change,
        Caller caller,
        CancellationToken cancellationToken
    );
}

/// <param name="Summary">A sentence in the past tense that names the changed object.</param>
/// <param name="Changes">The values before and after, with secrets masked.</param>
internal sealed record SettingChangeRecord(string Summary, IReadOnlyList<Change> Changes)
{
    /// <summary>The guest whose timeline lists the change. Callers with a scope see only such changes.</summary>
    public int? Vmid { get; init; }

    /// <summary>The node whose network has changed.</summary>
    public string? Node { get; init; }

    /// <summary>The storage whose configuration has changed.</summary>
    public string? Storage { get; init; }
}
