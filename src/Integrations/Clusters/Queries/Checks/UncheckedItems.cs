using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Integrations.Clusters;

/// <summary>Something that monitoring tried to check and could not.</summary>
/// <param name="Cluster">The cluster's key.</param>
/// <param name="Target"><c>node/NAME</c>, <c>guest/VMID</c>, <c>storage/ID</c> or <c>cluster</c>.</param>
/// <param name="Check">What was to be checked, such as <c>ZFS pools</c>.</param>
/// <param name="Reason">Why the last attempt failed.</param>
/// <param name="Since">The first of the consecutive failed attempts.</param>
/// <param name="LastAttempt">The most recent one.</param>
/// <param name="IsError">False when the cause is a setting, such as a missing privilege or disabled SMART, or has its own alert.</param>
public sealed record UncheckedItem(
    string Cluster,
    string Target,
    string Check,
    string Reason,
    DateTimeOffset Since,
    DateTimeOffset LastAttempt,
    bool IsError
)
{
    /// <summary>The shell commands that the reason tells the user to run on a node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Commands { get; init; }

    /// <summary>The reason without the target's own name. It is the same for all targets that have one cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? GeneralReason { get; init; }
}

/// <summary>Tracks the checks whose last attempt failed, so that "could not be checked" is never taken for healthy.</summary>
internal sealed class UncheckedItems(TimeProvider clock)
{
    // Long enough for a missing privilege with its risk and commands.
    private const int MaxReasonLength = 1_500;
    private readonly ConditionalWeakTable<
        LiveCluster,
        ConcurrentDictionary<(string Target, CheckName Check), UncheckedItem>
    > _items = [];

    /// <summary>Leaves out targets that are removed or stopped. A node that is not online has one item for all its checks.</summary>
    public IReadOnlyList<UncheckedItem> List(LiveCluster cluster)
    {
        var snapshot = cluster.Current;
        RecordSkippedNodes(cluster, snapshot);
        AttributeErrorsToOutage(cluster);
        return
        [
            .. _items
                .GetOrCreateValue(cluster)
                .Where(entry => IsChecked(snapshot, entry.Key.Target, entry.Key.Check.Kind))
                .Select(entry => entry.Value)
                .Where(item => cluster.CanSeeRecordsOf(item.Target))
                .OrderBy(item => item.Target, StringComparer.Ordinal)
                .ThenBy(item => item.Check, StringComparer.Ordinal),
        ];
    }

    /// <summary>Records the result of an attempt; <paramref name="failure"/> is null when it succeeded.</summary>
    public void Record(LiveCluster cluster, string target, CheckName check, ApiError? failure)
    {
        if (failure is null)
        {
            Remove(cluster, target, name => name == check);
        }
        else
        {
            Add(cluster, target, check, failure.Detail, failure.Status is StatusCodes.Status502BadGateway, failure);
        }
    }

    /// <summary>Adds an item. Pass the <paramref name="failure"/> that the reason describes, for its commands.</summary>
    public void Add(
        LiveCluster cluster,
        string target,
        CheckName check,
        string reason,
        bool isError,
        ApiError? failure = null
    )
    {
        var items = _items.GetOrCreateValue(cluster);
        var now = clock.GetUtcNow();
        var since =
            items.TryGetValue((target, check), out var earlier) && earlier.IsError == isError ? earlier.Since : now;
        items[(target, check)] = new(
            cluster.Key,
            target,
            check.Text,
            ShortText.Cut(reason, MaxReasonLength),
            since,
            now,
            isError
        )
        {
            Commands = failure?.FixCommands,
            GeneralReason = failure?.GeneralDetail is { } general ? ShortText.Cut(general, MaxReasonLength) : null,
        };
        if (isError)
        {
            AttributeErrorsToOutage(cluster);
        }
    }

    /// <summary>Keeps a failed check listed, but not as an error.</summary>
    public void MarkAsExpected(LiveCluster cluster, string target, CheckName check)
    {
        var items = _items.GetOrCreateValue(cluster);
        if (items.TryGetValue((target, check), out var item))
        {
            items.TryUpdate((target, check), item with { IsError = false }, item);
        }
    }

    public void Remove(LiveCluster cluster, string target, Func<CheckName, bool> matchesCheck)
    {
        var items = _items.GetOrCreateValue(cluster);
        foreach (var key in items.Keys.Where(k => k.Target == target && matchesCheck(k.Check)))
        {
            items.TryRemove(key, out _);
        }
    }

    /// <summary>A check that began to fail when the whole cluster stopped answering is no problem of its own.</summary>
    private void AttributeErrorsToOutage(LiveCluster cluster)
    {
        if (cluster.Current.View.Header.UnreachableSince is not { } since)
        {
            return;
        }

        var items = _items.GetOrCreateValue(cluster);
        foreach (var (key, item) in items.Where(entry => entry.Value.IsError && entry.Value.Since >= since))
        {
            items.TryUpdate(key, item with { IsError = false }, item);
        }
    }

    private void RecordSkippedNodes(LiveCluster cluster, ClusterSnapshot snapshot)
    {
        foreach (var node in snapshot.View.Nodes)
        {
            var target = node.Ref;
            if (node.Status is NodeStatus.Online)
            {
                _items.GetOrCreateValue(cluster).TryRemove((target, CheckName.Node), out _);
            }
            else
            {
                // Not an error: the node has its own alert.
                Add(cluster, target, CheckName.Node, "The node is not online.", isError: false);
            }
        }
    }

    private static bool IsChecked(ClusterSnapshot snapshot, string target, CheckKind kind) =>
        ResourceRef.Parse(target) switch
        {
            { NodeName: { } name } when kind is CheckKind.Node => snapshot.Node(name) is { Missing: false },
            { NodeName: { } name } => snapshot.Node(name) is { Status: NodeStatus.Online, Missing: false },
            { StorageId: { } id } => snapshot.Storage(id) is { Missing: false } storage
                && (kind is CheckKind.OrphanedDisks || storage.Content.Contains("backup")),
            { Vmid: { } vmid } => snapshot.Guest(vmid) is { Status: GuestStatus.Running },
            _ => true,
        };
}
