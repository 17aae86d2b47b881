using AccessScope = Jarvis.Safety.AccessScope;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Integrations.Clusters;

/// <summary>For whom a <see cref="ClusterReader"/> reads. It is never null, so each read states its choice.</summary>
internal sealed class CallerScope
{
    private CallerScope(AccessScope? access) => Access = access;

    /// <summary>Jarvis itself, which sees everything. Filter the result before a caller gets it.</summary>
    public static CallerScope Jarvis { get; } = new(null);

    /// <summary>The user or API key of the current request or tool call, or <see cref="Jarvis"/> in a worker.</summary>
    /// <exception cref="InvalidOperationException">No entry point has entered a scope.</exception>
    public static CallerScope Current => AmbientScope.Current is { } access ? RestrictedTo(access) : Jarvis;

    /// <summary>Null if there is no restriction.</summary>
    public AccessScope? Access { get; }

    public static CallerScope RestrictedTo(AccessScope access) => new(access);
}
