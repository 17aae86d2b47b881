using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Compares a scope with the clusters that the caller can see.</summary>
public interface IScopeMatcher
{
    /// <summary>Returns a warning for each entry that matches nothing, and if no guest matches. Null if there is none.</summary>
    IReadOnlyList<string>? FindWarnings(AccessScope? scope);
}
