using System.Globalization;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>A fault with the facts that are related to it. This is the input of the rules.</summary>
internal sealed record FaultCase(FaultFacts Facts, ErrorCatalog Catalog, Symptom Symptom, DateTimeOffset At)
{
    [Limit("Period of the journal before a fault or a failed task that a diagnosis reads on other nodes")]
    private static readonly TimeSpan JournalBefore = TimeSpan.FromMinutes(30);

    [Limit("Longest period of the journal that a diagnosis reads for a failed task")]
    private static readonly TimeSpan MaxJournalBefore = TimeSpan.FromHours(3);

    [Limit("Period of the journal after a fault that a diagnosis reads")]
    private static readonly TimeSpan JournalAfter = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan DirectEffect = TimeSpan.FromMinutes(15);

    /// <summary>The question named no symptom, so <see cref="Symptom"/> was inferred from the target's state.</summary>
    public bool IsOpenQuestion { get; init; }

    /// <summary>The symptom as a user or a model gave it, which is only a hint. Null for an alert.</summary>
    public Symptom? Complaint { get; init; }

    public FaultSubject Subject { get; init; }
    public GuestFacts? Guest { get; init; }
    public NodeFacts? Node { get; init; }

    /// <summary>The name of the storage, if the target is a storage.</summary>
    public string? StorageName { get; init; }

    /// <summary>The failed task, if that is the symptom.</summary>
    public TaskFailure? Failure { get; init; }

    /// <summary>The changes before the fault, newest first.</summary>
    public IReadOnlyList<ChangeEntry> Changes { get; init; } = [];

    public MeasurementSet Measurements { get; init; } = MeasurementSet.Empty;

    /// <summary>Whether the symptom is a state that a running guest or node is still in, and not an event.</summary>
    public bool IsAboutPresent =>
        Symptom is Symptom.Unspecified or Symptom.Frozen or Symptom.Slow or Symptom.Unreachable or Symptom.ServiceDown
        && this is { Guest: null or { Status: "running" }, Node.Online: true };

    /// <summary>Whether the guest is stopped although it should start with its node.</summary>
    public bool IsLeftStopped =>
        this is { Symptom: Symptom.Stopped, Guest.Status: "stopped" }
        && Guest.Config.GetValueOrDefault("onboot") is "1";

    /// <summary>A guest's backup can fail long before its job ends, so the period includes the failed task.</summary>
    public DateTimeOffset From =>
        new[] { (Failure?.Task.StartedAt ?? At) - JournalBefore, At - MaxJournalBefore }.Max();

    public DateTimeOffset Until => At + JournalAfter;

    public bool IsFencingPossible =>
        Symptom is Symptom.NodeDown or Symptom.Stopped or Symptom.Unreachable or Symptom.Unspecified;

    /// <summary>The node's journal around the fault, oldest first.</summary>
    public IEnumerable<JournalEntry> Journal => (Node?.Journal ?? []).Where(IsInPeriod);

    /// <summary>The node's journal as far back as it was read, oldest first.</summary>
    public IEnumerable<JournalEntry> History => (Node?.Journal ?? []).Where(entry => entry.At <= Until);

    /// <summary>The part of <see cref="History"/> since the node's latest boot.</summary>
    public IEnumerable<JournalEntry> SinceBoot =>
        History.Reverse().TakeWhile(entry => !entry.IsBootSeparator).Reverse();

    /// <summary>
    /// The lines that can be the direct cause of a guest's fault. A guest may have stopped or broken hours before
    /// anyone noticed, so its own last stop is a better bound than the time of the question.
    /// </summary>
    public IEnumerable<JournalEntry> PossibleCauses
    {
        get
        {
            var isTimeUnknown =
                Symptom is Symptom.Stopped or Symptom.Unreachable or Symptom.Unspecified
                || Symptom is Symptom.Frozen && Guest is { Status: not "running" };
            if (!isTimeUnknown)
            {
                return Journal.Where(IsJustBefore);
            }

            var from = Symptom switch
            {
                Symptom.Unspecified => null,
                Symptom.Stopped => FindLastStop()?.At - DirectEffect,
                _ => FindLastStop()?.At,
            };
            return History.Where(entry => !(entry.At < from) && entry.At <= At + FaultLocator.ClockTolerance);
        }
    }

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

            // A container can mount a folder of a storage by its path on the node.
            var names = (Guest?.Storages ?? [])
                .Concat(
                    from volume in Guest is null ? [] : GuestVolume.From(Guest.Config)
                    where volume.IsHostPath && Failure is null
                    select FindStorageByPath($"{volume.Source}/")?.Name
                )
                .ToList();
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
        Failure?.IsIoError
        ?? IsLeftStopped
            || Symptom
                is Symptom.Frozen
                    or Symptom.Slow
                    or Symptom.StorageError
                    or Symptom.ServiceDown
                    or Symptom.Unspecified;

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
        entry.At >= (Failure?.Task.StartedAt.AddMinutes(-1) ?? At - DirectEffect)
        && entry.At <= At + FaultLocator.ClockTolerance;

    /// <summary>Returns the line with which the guest's process last ended before the fault was noticed.</summary>
    public JournalEntry? FindLastStop() =>
        Guest is { } guest
            ? History.LastOrDefault(entry =>
                entry.At <= At + FaultLocator.ClockTolerance
                && entry.Has(LogTag.GuestStopped)
                && entry.Tags.Vmid == guest.Vmid
            )
            : null;

    /// <summary>Classifies the node's latest boot in the period that was read.</summary>
    public NodeReboot? FindReboot()
    {
        if (Node is not { } node)
        {
            return null;
        }

        var bootedAt = node.BootedAt >= At - JournalQuery.History && node.BootedAt <= Until ? node.BootedAt : null;
        return RebootClassifier.Classify(node.Name, [.. History], bootedAt, Facts.RebootRequests);
    }

    /// <summary>Whether a line names the guest, or one of its volumes by the kernel's name.</summary>
    public bool Names(JournalEntry entry, int vmid) =>
        entry.NamesGuest(vmid) || GetDeviceNames(entry.At).FindGuest(entry.Message) == vmid;

    /// <summary>The kernel's names are valid only since the node's boot.</summary>
    public DeviceNames GetDeviceNames(DateTimeOffset at) =>
        Node is null || at < Node.BootedAt ? DeviceNames.Empty : Node.DeviceNames;

    public string DescribeGuest(int vmid) =>
        Facts.Guests.FirstOrDefault(guest => guest.Vmid == vmid)?.ToString()
        ?? string.Create(CultureInfo.InvariantCulture, $"guest {vmid}");

    private bool IsInPeriod(JournalEntry entry) => entry.At >= From && entry.At <= Until;
}
