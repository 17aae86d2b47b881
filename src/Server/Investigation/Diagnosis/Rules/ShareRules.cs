using System.Text.RegularExpressions;
using Jarvis.Server.Investigation.Diagnosis.Facts;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Finds a network storage that cannot be reached or mounted.</summary>
internal static partial class ShareRules
{
    public static RuleMatch? MatchTaskError(Fault fault)
    {
        if (
            fault.Failure is not { } failure
            || failure.FindLine(Unreachable()) is not { } line
            || failure.FindLine(Rejected()) is not null
        )
        {
            return null;
        }

        var shares = fault.NodeStorages.Where(storage => storage.IsNetworkShare()).ToList();
        var share = shares.Find(storage => Names(line, storage))
            ?? fault.FindStorageByPath(line)
            ?? fault.RelatedStorages.FirstOrDefault(shares.Contains);
        // QEMU's monitor socket and the guest agent refuse connections too.
        var isLocalSocket = line.Contains("qmp socket", StringComparison.Ordinal);
        return share?.IsNetworkShare() is true && !isLocalSocket
            ? Describe(share, [failure.Quote(line), .. RuleMatch.Quote(FindOutage(fault, share))])
            : null;
    }

    public static RuleMatch? MatchOutage(Fault fault)
    {
        if (!fault.IsStorageFaultPossible)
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
                return Describe(share, [.. RuleMatch.Quote(entries)]);
            }
        }

        return null;
    }

    /// <summary>Returns the share's error lines, unless the share had recovered before the fault.</summary>
    private static List<JournalEntry> FindOutage(Fault fault, StorageFacts share)
    {
        var journal = (fault.StorageName is null ? fault.Journal : fault.AllJournals)
            .Where(entry => entry.Program is "kernel" or "pvestatd" or "iscsid" or "pvedaemon" or "pvescheduler")
            .Where(entry => Names(entry.Message, share) || share.Type is "iscsi" && IscsiError().IsMatch(entry.Message))
            .ToList();
        var recoveredAt = journal.FindLast(entry => entry.Message.EndsWith(" OK", StringComparison.Ordinal))?.At;
        var errors = journal.FindAll(entry =>
            Unreachable().IsMatch(entry.Message) || IscsiError().IsMatch(entry.Message)
        );
        var isOver = recoveredAt < fault.At.AddMinutes(-5) && !errors.Exists(entry => entry.At > recoveredAt);
        return isOver || share.Available is true && !errors.Exists(fault.IsJustBefore) ? [] : errors;
    }

    private static bool Names(string text, StorageFacts share) =>
        text.Contains($"'{share.Name}'", StringComparison.Ordinal)
        || text.StartsWith($"{share.Name}: ", StringComparison.Ordinal)
        || share.Server is { Length: > 0 } server
            && text.Split([' ', '\\', '/', ':', '\'', ',']).Contains(server, StringComparer.OrdinalIgnoreCase)
            // One NAS often provides several kinds of share.
            && !text.StartsWith(share.Type is "cifs" ? "nfs:" : "CIFS", StringComparison.Ordinal);

    private static RuleMatch Describe(StorageFacts share, List<DiagnosisEvidence> evidence)
    {
        if (share.Available is false)
        {
            evidence.Add(RuleMatch.State($"Storage {share.Name} is unavailable."));
        }

        var server = share.Server is null ? "the storage server" : $"the server {share.Server}";
        return new(
            Causes.ShareLost,
            $"The {share.Type.ToUpperInvariant()} storage {share.Name} could not be reached or mounted.",
            $"Check that {server} is running, can be reached from the node and still provides the share. "
                + "Then run pvesm status on the node.",
            evidence
        )
        {
            Storage = share.Name,
        };
    }

    [GeneratedRegex(
        @"is not online|(?:could not|unable to) activate storage|mount error|error fetching datastores|stale file handle"
            + @"|host is down|no route to host|connection (?:refused|timed out)|error trying to connect|can't connect to"
            + @"|network is unreachable|client error \(Connect\)|not responding|has not responded in|cifs_mount failed",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Unreachable();

    /// <summary>The server responded, so it is not lost.</summary>
    [GeneratedRegex(@"\b40[13] |fingerprint|authentication failed|Cannot find datastore")]
    private static partial Regex Rejected();

    [GeneratedRegex(@"connection\d+:\d+: (?:ping timeout|detected conn error)|session recovery timed out")]
    private static partial Regex IscsiError();
}
