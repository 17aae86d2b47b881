using System.Globalization;
using Jarvis.Server.Investigation.Changes;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis;

/// <summary>A fault with the facts that are related to it. This is the input of the rules.</summary>
internal sealed record Fault(FaultFacts Facts, Symptom Symptom, DateTimeOffset At)
{
    private static readonly TimeSpan JournalBefore = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan MaxJournalBefore = TimeSpan.FromHours(3);
    private static readonly TimeSpan JournalAfter = TimeSpan.FromMinutes(10);

    public GuestFacts? Guest { get; init; }
    public NodeFacts? Node { get; init; }

    /// <summary>The name of the storage, if the target is a storage.</summary>
    public string? StorageName { get; init; }

    /// <summary>The failed backup or start.</summary>
    public TaskFailure? Failure { get; init; }

    /// <summary>The changes before the fault, newest first.</summary>
    public IReadOnlyList<ChangeEntry> Changes { get; init; } = [];

    /// <summary>A guest's backup can fail long before its job ends, so the period includes the failed task.</summary>
    public DateTimeOffset From =>
        new[] { (Failure?.Task.StartedAt ?? At) - JournalBefore, At - MaxJournalBefore }.Max();

    public DateTimeOffset Until => At + JournalAfter;

    public bool IsFencingPossible =>
        Symptom is Symptom.NodeDown or Symptom.Stopped or Symptom.Unreachable or Symptom.Unspecified;

    /// <summary>The node's journal around the fault, oldest first.</summary>
    public IEnumerable<JournalEntry> Journal => (Node?.Journal ?? []).Where(IsInPeriod);

    public IEnumerable<JournalEntry> AllJournals => Facts.Nodes.SelectMany(node => node.Journal).Where(IsInPeriod);

    /// <summary>The storages that the node can use.</summary>
    public IEnumerable<StorageFacts> NodeStorages =>
        Facts.Storages.Where(storage => storage.Node is null || storage.Node == Node?.Name);

    /// <summary>The storages whose failure can produce the fault, with the target of a backup first.</summary>
    public IEnumerable<StorageFacts> RelatedStorages
    {
        get
        {
            if (StorageName is not null)
            {
                return NodeStorages.Where(storage => storage.Name == StorageName);
            }

            if (Guest is null && Failure is null)
            {
                return NodeStorages;
            }

            var names = Guest?.Storages ?? [];
            return NodeStorages
                .Where(storage => storage == BackupStorage || names.Contains(storage.Name))
                .OrderByDescending(storage => storage == BackupStorage);
        }
    }

    public StorageFacts? BackupStorage =>
        Failure is { Task.Type: "vzdump" } failure
            ? NodeStorages.FirstOrDefault(storage => storage.Name == failure.BackupStorage)
                ?? FindStorageByPath(failure.Archive)
            : null;

    /// <summary>Whether a broken storage can produce the symptom, although no error names the storage.</summary>
    public bool IsStorageFaultPossible =>
        Failure?.IsIoError ?? Symptom is Symptom.Frozen or Symptom.Slow or Symptom.StorageError or Symptom.Unspecified;

    /// <summary>Returns the storage with the longest path that occurs in the text.</summary>
    public StorageFacts? FindStorageByPath(string? text) =>
        NodeStorages
            .Select(storage => (Storage: storage, Path: storage.Path ?? $"/mnt/pve/{storage.Name}"))
            .Where(entry => text?.Contains($"{entry.Path.TrimEnd('/')}/", StringComparison.Ordinal) is true)
            .OrderByDescending(entry => entry.Path.Length)
            .Select(entry => entry.Storage)
            .FirstOrDefault();

    /// <summary>Whether the entry is close enough to the fault to be its direct cause.</summary>
    public bool IsJustBefore(JournalEntry entry) =>
        entry.At >= (Failure?.Task.StartedAt.AddMinutes(-1) ?? At.AddMinutes(-15)) && entry.At <= At.AddMinutes(2);

    public string DescribeGuest(int vmid) =>
        Facts.Guests.FirstOrDefault(guest => guest.Vmid == vmid)?.ToString()
        ?? string.Create(CultureInfo.InvariantCulture, $"guest {vmid}");

    private bool IsInPeriod(JournalEntry entry) => entry.At >= From && entry.At <= Until;
}
