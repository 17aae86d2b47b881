using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Reduces an error message or log line to the phrases that are known to be constants of Proxmox.</summary>
internal sealed partial class MessageRedactor(ReportPseudonyms pseudonyms)
{
    public const string Placeholder = "[redacted]";
    private const int MaxLength = 2_000;

    public string Redact(string message)
    {
        var text = ShortText.Cut(message, MaxLength);
        var result = new StringBuilder();
        var position = 0;
        foreach (Match match in KnownPhrase.Matches(text))
        {
            result.Append(RedactGap(text[position..match.Index])).Append(RedactNames(match));
            position = match.Index + match.Length;
        }

        return result.Append(RedactGap(text[position..])).ToString();
    }

    private static string RedactGap(string gap)
    {
        if (gap.All(c => c is ' ' or ':' or ',' or '.' or '-' or '(' or ')' or '\n'))
        {
            return gap;
        }

        // An unknown command line option must not become part of the previous option's value.
        var prefix = gap switch
        {
            [' ', '-', '-', ..] => " --",
            [' ', ..] => " ",
            _ => "",
        };
        var suffix = gap switch
        {
            [.., ' ', '('] => " (",
            [.., ' '] => " ",
            _ => "",
        };
        return prefix + Placeholder + suffix;
    }

    private string RedactNames(Match match)
    {
        var name = match.Groups.Values.Skip(1).FirstOrDefault(group => group.Success);
        if (name is null)
        {
            return match.Value;
        }

        var pseudonym = name.Name switch
        {
            "storage" => pseudonyms.Storage(name.Value),
            "node" => pseudonyms.Node(name.Value),
            "pool" => pseudonyms.Pool(name.Value),
            _ => pseudonyms.ObjectPath(name.Value),
        };
        var start = name.Index - match.Index;
        return match.Value[..start] + pseudonym + match.Value[(start + name.Length)..];
    }

    // Each alternative has at most one named group, which is replaced with a pseudonym.
    [GeneratedRegex(
        @"(?<![\w-])("
            + @"Permission check failed( \((?<path>/[^,\s)]*), ([A-Z][A-Za-z]+(\.[A-Z][A-Za-z]+){1,2}[|& ]{0,3}){1,12}\))?"
            + @"|(could not activate )?storage '(?<storage>[^']+)'"
            + @"|could not get storage information for '(?<storage>[^']+)'"
            + @"|(no such cluster node|hostname lookup) '(?<node>[^']+)'"
            + @"|\AINFO: starting new backup job: vzdump( [0-9]{3,9}(?= |\z))*"
            + @"|--storage (?<storage>[\w.-]+)|--node (?<node>[\w.-]+)|--pool (?<pool>[\w./-]+)"
            + @"|--all [01]\b|--exclude '?[0-9]{3,9}(,[0-9]{3,9})*'?|--mode (snapshot|suspend|stop)"
            + @"|\AERROR: Backup of (VM|CT) [0-9]{3,9} failed -|\AINFO: (Starting|Finished) Backup of (VM|CT) [0-9]{3,9}"
            + @"|\A(TASK )?(OK\z|ERROR:|WARNINGS: [0-9]{1,6}\z)|\A(INFO|WARN):|\Ano content\z"
            + @"|Backup job finished (successfully|with errors)|job errors|unexpected status|interrupted by signal"
            + @"|(VM|CT) [0-9]{3,9} (is )?(not|already) running|(VM|CT) is locked|can't lock file|got timeout"
            + @"|(No )?QEMU guest agent (configured|is not running)|failed with exit code [0-9]{1,3}\b|exit code [0-9]{1,3}\b"
            + @"|zfsutils-linux not installed|binary not installed|not (installed|initialized|implemented|online)"
            + @"|migration (aborted|problems)|cluster not ready - no quorum\?|node is not in a cluster|does not exist"
            + @"|No space left on device|No such file or directory|Input/output error|Permission denied|Broken pipe"
            + @"|No route to host|Connection (refused|timed out|reset by peer)|Can't connect to|error fetching datastores"
            + @"|authentication failure|Authentication failed|invalid token value|Parameter verification failed"
            + @"|No known data errors|\A[0-9]{1,9} data errors|scrub repaired|(scrub|resilver) in progress|too many errors"
            + @"|SMART Disabled|Connect failed|BIOS boot|PVE Cluster Manager CA|Let's Encrypt"
            + @"|\A[0-9]{1,5} (nearfull|backfillfull|full) osd\(s\)|\A[0-9]{1,5} osds down|Degraded data redundancy"
            + ")",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex KnownPhrase { get; }
}
