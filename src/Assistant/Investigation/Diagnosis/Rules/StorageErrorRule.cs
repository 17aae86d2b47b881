using System.Collections.Frozen;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Explains a storage that is not active, from the errors that its node logs about it.</summary>
internal static class StorageErrorRule
{
    private const int MaxLines = 200;

    /// <summary>Words by which the kernel and the mount helpers name a storage's type instead of the storage.</summary>
    private static readonly FrozenDictionary<string, string[]> TypeWords = new Dictionary<string, string[]>
    {
        ["cifs"] = ["cifs"],
        ["nfs"] = ["mount.nfs"],
        ["iscsi"] = ["iscsi"],
        ["rbd"] = ["rados", "libceph"],
        ["cephfs"] = ["libceph", "mount.ceph", "no mds"],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>A server that does not respond is left to <see cref="ShareRules"/>, which names the server.</summary>
    public static RuleMatch? MatchRootCause(FaultCase fault) =>
        (
            from storage in GetInactive(fault)
            let error = FindError(fault, storage)
            where
                error is { IsRootCause: true }
                && !(storage.IsNetworkShare() && ShareRules.IsServerDown(error.Entry.Tags))
            select Describe(fault, storage, error)
        ).FirstOrDefault();

    public static RuleMatch? Match(FaultCase fault)
    {
        foreach (var storage in GetInactive(fault))
        {
            var error = FindError(fault, storage);
            var match = error?.Explanation.Id is null ? MatchMissingPool(fault, storage) : null;
            if (match is not null || error is not null)
            {
                return match ?? Describe(fault, storage, error!);
            }
        }

        // An active storage can log errors too.
        var target = fault.StorageName is null ? null : fault.RelatedStorages.FirstOrDefault();
        var lines = target is null ? [] : fault.Journal.Where(entry => Names(entry.Message, target));
        return JournalError.Find(fault, lines).FirstOrDefault(e => e.IsRootCause)?.ToMatch(Causes.StorageError);
    }

    /// <summary>A backup target that is switched off does not slow a node down.</summary>
    private static IEnumerable<StorageFacts> GetInactive(FaultCase fault) =>
        fault.IsStorageFaultPossible && fault is not { Guest: null, Symptom: Symptom.Slow }
            ? fault.RelatedStorages.Where(storage => storage.Available is false)
            : [];

    /// <summary>The root cause may be older than the repeated error, as with a pool that was not imported at boot.</summary>
    private static JournalError? FindError(FaultCase fault, StorageFacts storage)
    {
        var isSharedTarget = storage.Node is null && fault.StorageName is not null;
        var recent = Explain(fault, storage, isSharedTarget ? fault.AllJournals : fault.Journal);
        if (recent is { IsRootCause: true })
        {
            return recent;
        }

        var older = Explain(fault, storage, fault.History);
        return older is { IsRootCause: true } && !storage.IsNetworkShare() ? older : recent;
    }

    private static JournalError? Explain(FaultCase fault, StorageFacts storage, IEnumerable<JournalEntry> journal)
    {
        var typeWords = TypeWords.GetValueOrDefault(storage.Type) ?? [];
        var entries = journal
            .Where(entry => !entry.HasRemoteText)
            .Where(entry =>
                Names(entry.Message, storage)
                || typeWords.Any(word => entry.Message.Contains(word, StringComparison.OrdinalIgnoreCase))
            )
            .Reverse()
            .DistinctBy(entry => entry.Message)
            .Take(MaxLines)
            .ToList();
        var status = fault.Catalog.ExplainTask(LogScopes.Storage, [.. entries.Select(entry => entry.Message)]);
        return JournalError
            .Find(fault, entries)
            .Concat(status is null ? [] : [new JournalError(status, entries[status.LineIndex])])
            .MaxBy(error => error.Explanation.Specificity);
    }

    public static bool Names(string message, StorageFacts storage)
    {
        var words = message.Split([' ', '\'', '"', ':', ',', '@', '=']);
        string?[] names = [storage.Pool, storage.Pool?.Split('/')[0], storage.Path];
        return ShareRules.Names(message, storage) || names.OfType<string>().Any(words.Contains);
    }

    private static RuleMatch? MatchMissingPool(FaultCase fault, StorageFacts storage)
    {
        if (
            storage.Type is not "zfspool"
            || storage.Pool?.Split('/')[0] is not { } pool
            || fault.Node is not { HasZfsPoolList: true } node
            || node.ZfsPools.Any(imported => imported.Name == pool)
        )
        {
            return null;
        }

        return new(
            Causes.StorageError,
            $"Storage {storage.Name} is not active, because its ZFS pool {pool} is not imported on {node.Name}.",
            $"Run zpool import on {node.Name} to see whether the pool's disks are present, then import the pool.",
            [RuleMatch.State($"{node.Name} has no ZFS pool {pool}.")]
        );
    }

    private static RuleMatch Describe(FaultCase fault, StorageFacts storage, JournalError error) =>
        new(
            Causes.StorageError,
            $"Storage {storage.Name} is not active on {fault.Node?.Name}. "
                + (error.Explanation.Cause ?? $"The error was: {error.Entry.Message.TrimEnd('.')}."),
            error.Explanation.NextStep ?? "",
            [RuleMatch.Quote(error.Entry)]
        )
        {
            Storage = storage.Name,
        };
}
