using System.Collections.Frozen;
using System.Reflection;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>The kinds of alerts that the server's classes declare with <see cref="AlertKindAttribute"/>.</summary>
internal static class AlertCatalog
{
    /// <summary>The declarations by name.</summary>
    public static FrozenDictionary<string, AlertKindAttribute> Kinds { get; } =
        ServerTypes
            .TopLevel.SelectMany(type => type.GetCustomAttributes<AlertKindAttribute>(inherit: false))
            .ToDictionary(kind => kind.Name, StringComparer.Ordinal)
            .ToFrozenDictionary(StringComparer.Ordinal);

    public static IReadOnlySet<string> GetDeclaredKinds(Type type) =>
        type.GetCustomAttributes<AlertKindAttribute>(inherit: false)
            .Select(kind => kind.Name)
            .ToHashSet(StringComparer.Ordinal);

    public static string GetClearedSummary(Alert alert) =>
        alert.ClosedReason is { } reason
            ? $"{alert.Name}: {reason}."
            : Kinds.GetValueOrDefault(alert.Kind)?.Cleared?.Replace("{name}", alert.Name, StringComparison.Ordinal)
                ?? $"Cleared: {alert.Summary}";
}
