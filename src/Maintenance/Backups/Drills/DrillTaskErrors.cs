using System.Text.RegularExpressions;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Backups;

/// <summary>Judges a failed restore or start. Most errors are the node's, so a backup counts as damaged only with proof.</summary>
internal static partial class DrillTaskErrors
{
    /// <summary>Returns null if the task succeeded.</summary>
    public static DrillVerdict? FindFailure(TaskResult task, string summary)
    {
        if (task.Outcome is not (TaskOutcome.Error or TaskOutcome.Unknown))
        {
            return null;
        }

        // A full storage or a lost connection also cuts the archive short, so such causes are looked for first.
        List<string> lines = [task.ExitStatus, .. task.LastLogLines];
        var unrelatedCause = lines.Find(line => UnrelatedCause().IsMatch(line));
        var damage = unrelatedCause is null ? lines.Find(line => Damage().IsMatch(line)) : null;
        return new(
            damage is not null && task.Outcome is TaskOutcome.Error
                ? RestoreDrillResult.Failed
                : RestoreDrillResult.Inconclusive,
            $"{summary}: {unrelatedCause ?? damage ?? task.ExitStatus}"
        );
    }

    /// <summary>Matches task errors that are not caused by the backup.</summary>
    [GeneratedRegex(
        "no space left|out of space|free space|quota exceeded|cannot allocate memory|permission check failed|"
            + "is not online|no quorum|interrupted by signal|received interrupt|vcpus allowed|only root can|"
            + "can't lock file|can't connect|error trying to connect|connection (refused|reset|timed out|closed)|"
            + "no route to host|(bridge '|volume '[^':]*:iso/)[^']*' does not exist|stale file handle|"
            + "maintenance mode|is not mounted|(missing|wrong|no encryption) key|permission denied",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex UnrelatedCause();

    /// <summary>Matches the errors of the backup client, vma, tar, the decompressors and LXC for damaged data.</summary>
    [GeneratedRegex(
        @"chec[hk]sum|corrupt|\bcrc\b|wrong (digest|magic|size)|(digest|hash) mismatch|verification failed|"
            + @"(missing|load|read) chunk|chunk\S* .*(missing|not found|no such file)|blob too small|unable to parse raw blob|"
            + "short vma extent|not a vma file|missing cluster|premature end|unexpected (eof|end of)|truncated|"
            + "decoding error|invalid compressed data|compressed data violation|not in gzip format|unsupported format|"
            + "not look like a tar archive|contains no configuration file|bad superblock|failed to exec \"",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Damage();
}
