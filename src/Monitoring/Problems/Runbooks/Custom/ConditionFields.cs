using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <param name="Read">Returns text or a double, or null if the value is unknown.</param>
/// <param name="Values">The possible values of a text field, or null for a number.</param>
internal sealed record ConditionField(Func<RunbookContext, object?> Read, IReadOnlyList<string>? Values = null);

/// <summary>The fields that conditions can test. All come from the poller's state, and none is free text.</summary>
internal static class ConditionFields
{
    public const string GuestStatusField = "guest.status";
    public const string NodeStatusField = "node.status";
    public const string StorageStatusField = "storage.status";

    public static FrozenDictionary<string, ConditionField> All { get; } =
        new Dictionary<string, ConditionField>(StringComparer.Ordinal)
        {
            [GuestStatusField] = new(c => GetName(GetGuest(c)?.Status), ["running", "stopped", "paused", "suspended"]),
            ["guest.lock"] = new(c => GetLockState(GetGuest(c)), ["locked", "unlocked"]),
            ["guest.ha"] = new(c => GetHaState(GetGuest(c)), ["managed", "unmanaged"]),
            ["guest.cpu_percent"] = new(c => GetGuest(c)?.Cpu * 100),
            ["guest.memory_percent"] = new(c => GetPercent(GetGuest(c)?.Memory, GetGuest(c)?.MaxMemory)),
            ["guest.uptime_minutes"] = new(c =>
                (c.Snapshot.View.Header.ObservedAt - GetGuest(c)?.StartedAt)?.TotalMinutes
            ),
            [NodeStatusField] = new(c => GetName(GetNode(c)?.Status), ["online", "offline"]),
            ["node.cpu_percent"] = new(c => GetNode(c)?.Cpu * 100),
            ["node.memory_percent"] = new(c => GetPercent(GetNode(c)?.MemoryWithoutArc(), GetNode(c)?.MaxMemory)),
            [StorageStatusField] = new(c => GetName(GetStorage(c)?.Status), ["available", "unavailable"]),
            ["storage.used_percent"] = new(c => GetPercent(GetStorage(c)?.Used, GetStorage(c)?.Total)),
        }.ToFrozenDictionary(StringComparer.Ordinal);

    private static GuestView? GetGuest(RunbookContext context) =>
        context.Guest is { Missing: false } guest ? guest : null;

    private static NodeView? GetNode(RunbookContext context) =>
        context.NodeName is { } name && context.Snapshot.Node(name) is { Missing: false } node ? node : null;

    private static StorageView? GetStorage(RunbookContext context) =>
        context.Storage is { Missing: false } storage ? storage : null;

    private static string? GetName(Enum? status) => status?.ToString().ToLowerInvariant();

    private static double? GetPercent(long? used, long? total) => total > 0 ? 100.0 * used / total : null;

    private static string? GetLockState(GuestView? guest) =>
        guest switch
        {
            null => null,
            { Lock: null } => "unlocked",
            _ => "locked",
        };

    private static string? GetHaState(GuestView? guest) =>
        guest switch
        {
            null => null,
            { HaState: null or "" or "ignored" } => "unmanaged",
            _ => "managed",
        };
}
