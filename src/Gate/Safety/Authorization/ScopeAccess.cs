namespace Jarvis.Safety;

/// <summary>Which callers with an <see cref="AccessScope"/> can use a tool or a route. Callers without one always can.</summary>
public enum ScopeAccess
{
    None,

    /// <summary>For what acts on nodes or networks, creates guests, or returns unfiltered data of a cluster.</summary>
    WholeClusters,

    /// <summary>For what acts only on guests in scope, or reads only data that is filtered by scope.</summary>
    AnyScope,
}

public static class ScopeAccessExtensions
{
    public static bool Allows(this ScopeAccess access, AccessScope? scope) =>
        scope is null
        || access is ScopeAccess.AnyScope
        || (access is ScopeAccess.WholeClusters && scope.HasWholeClusters());
}
