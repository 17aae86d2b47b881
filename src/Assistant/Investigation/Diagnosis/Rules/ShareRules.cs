using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Finds a network storage that cannot be reached or mounted.</summary>
internal static class ShareRules
{
    public static RuleMatch? MatchTaskError(FaultCase fault)
    {
        if (
            fault.Failure is not { } failure
            || failure.FindLine(tags => tags.HasAny(LogTag.ServerDown, LogTag.MountError)) is not { } line
            || failure.HasOtherRootCause(IsServerDown)
        )
        {
            return null;
        }

        var shares = fault.NodeStorages.Where(storage => storage.IsNetworkShare()).ToList();
        // A migration or an update connects to other hosts too.
        var usesOwnStorages = fault.Symptom is Symptom.BackupFailed or Symptom.StartFailed;
        var share = shares.Find(storage => Names(line, storage))
            ?? fault.FindStorageByPath(line)
            ?? (usesOwnStorages ? fault.RelatedStorages.FirstOrDefault(shares.Contains) : null);
        // QEMU's monitor socket and the guest agent refuse connections too.
        var isLocalSocket = line.Contains("qmp socket", StringComparison.Ordinal);
        return share?.IsNetworkShare() is true && !isLocalSocket
            ? Describe(fault, share, [failure.Quote(line), .. RuleMatch.Quote(FindOutage(fault, share))])
            : null;
    }

    public static RuleMatch? MatchOutage(FaultCase fault)
    {
        if (!fault.IsStorageFaultPossible && fault is not { Symptom: Symptom.Unreachable, Guest: not null })
        {
            return null;
        }

        foreach (var share in fault.RelatedStorages.Where(storage => storage.IsNetworkShare()))
        {
            var entries = FindOutage(fault, share);
            // A share that is merely offline, such as a backup server that is switched off, does not slow a node down.
            var isProven = fault is { Guest: null, Symptom: Symptom.Slow }
                ? entries.Exists(entry => entry.Program is "kernel")
                : entries.Count > 0 || share.Available is false;
            if (isProven)
            {
                return Describe(fault, share, [.. RuleMatch.Quote(entries)]);
            }
        }

        return null;
    }

    /// <summary>Whether an error means that the server did not respond, rather than that it refused something.</summary>
    public static bool IsServerDown(LogTags tags) => tags.HasAny(LogTag.ServerDown, LogTag.IscsiError);

    /// <summary>Returns the share's error lines, unless the share had recovered before the fault.</summary>
    private static List<JournalEntry> FindOutage(FaultCase fault, StorageFacts share)
    {
        // The kernel reports a hanging share only once, so its line counts for as long as the share is inactive.
        var ofNode = share.Available is false ? fault.SinceBoot.Union(fault.Journal) : fault.Journal;
        var journal = (fault.StorageName is null ? ofNode : fault.AllJournals)
            .Where(entry => entry.Program is "kernel" or "pvestatd" or "iscsid" or "pvedaemon" or "pvescheduler")
            .Where(entry => Names(entry.Message, share) || share.Type is "iscsi" && entry.Has(LogTag.IscsiError))
            .ToList();
        var recoveredAt = journal.FindLast(entry => entry.Has(LogTag.ShareRecovered))?.At;
        var errors = journal.FindAll(entry =>
            (IsServerDown(entry.Tags) || entry.Has(LogTag.MountError))
            && !(entry.At < fault.From && entry.At <= recoveredAt)
        );
        var isOver = recoveredAt < fault.At.AddMinutes(-5) && !errors.Exists(entry => entry.At > recoveredAt);
        return isOver || share.Available is true && !errors.Exists(fault.IsJustBefore) ? [] : errors;
    }

    public static bool Names(string text, StorageFacts share) =>
        text.Contains($"'{share.Name}'", StringComparison.Ordinal)
        || text.StartsWith($"{share.Name}: ", StringComparison.Ordinal)
        || share.Server is { Length: > 0 } server
            && text.Split([' ', '\\', '/', ':', '\'', ',']).Contains(server, StringComparer.OrdinalIgnoreCase)
            // One NAS often provides several kinds of share.
            && !text.StartsWith(share.Type is "cifs" ? "nfs:" : "CIFS", StringComparison.Ordinal);

    private static RuleMatch Describe(FaultCase fault, StorageFacts share, List<DiagnosisEvidence> evidence)
    {
        if (share.Available is false)
        {
            evidence.Add(RuleMatch.State($"Storage {share.Name} is unavailable."));
        }

        return new(
            Causes.ShareLost,
            $"The {share.Type.ToUpperInvariant()} storage {share.Name} could not be reached or mounted.",
            $"{DescribeNextStep(fault, share)} Then run pvesm status on the node.",
            evidence
        )
        {
            Storage = share.Name,
        };
    }

    private static string DescribeNextStep(FaultCase fault, StorageFacts share)
    {
        const string Checks = "can be reached from the node and still provides the share";
        var server = share.Server is null ? "the storage server" : $"the server {share.Server}";
        return fault.Facts.Guests.FirstOrDefault(guest => guest.Vmid == share.ServerVmid) switch
        {
            null => $"Check that {server} is running, {Checks}.",
            { Status: "stopped" } guest => $"Start {guest}, which provides the share.",
            var guest => $"Check that {guest}, which is {server}, {Checks}.",
        };
    }
}
