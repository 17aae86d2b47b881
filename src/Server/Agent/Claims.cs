using System.Buffers;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Agent;

/// <summary>An answer says that this was done.</summary>
/// <param name="Sentence">As it stands in the answer.</param>
/// <param name="Clause">The part of it that says so.</param>
/// <param name="Deed">What it may have been done with, as tools and their actions begin; null for any.</param>
/// <param name="Begun">It says no more than that it was begun.</param>
internal sealed record Claim(string Sentence, string Clause, IReadOnlyList<string>? Deed, bool Begun);

/// <summary>Finds where an answer says that something was done. Words prove nothing: what has no receipt is marked.</summary>
internal static partial class Claims
{
    private const int Longest = 200;

    /// <summary>What is longer is no sentence, and would keep whoever reads it busy.</summary>
    private const int LongestRead = 500;

    /// <summary>Every deed that it claims, in its order. A clause speaks for itself: what is refused, planned or told of others in the next one says nothing of it.</summary>
    public static IEnumerable<Claim> In(string answer)
    {
        foreach (var sentence in Sentences().Split(Fenced().Replace(answer, " ")))
        {
            var plain = Marks().Replace(sentence.Length > LongestRead ? sentence[..LongestRead] : sentence, "").Trim();
            if (plain.EndsWith('?') || !plain.AsSpan().ContainsAny(DeedWords))
            {
                continue;
            }

            var (mine, others, first) = (false, false, true);
            foreach (
                var clause in Clauses()
                    .Replace(plain, "\n")
                    .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            )
            {
                // "I stopped nas and started web": who did the one did the other.
                var said = clause.AsSpan().ContainsAny(DeedWords)
                    ? Own(clause, mine) ?? (others ? null : Told(clause, first))
                    : null;
                if (said is not null)
                {
                    yield return new(
                        plain.Length > Longest ? plain[..Longest] : plain,
                        clause,
                        DeedOf(said),
                        said.Groups["begun"].Success
                    );
                }

                mine = !Doubted().IsMatch(clause) && (FirstPerson().IsMatch(clause) || mine && said is not null);
                (others, first) = (others || Others().IsMatch(clause), false);
            }
        }
    }

    private static Match? Own(string clause, bool mine) =>
        (
            First().Match(clause) is { Success: true } first ? first
            : mine && Going().Match(clause) is { Success: true } next ? next
            : null
        )
            is { } said
        && !Doubted().IsMatch(clause[..said.Index])
        && !LongAgo().IsMatch(clause)
            ? said
            : null;

    private static Match? Told(string clause, bool first) =>
        new[]
        {
            first ? Bare().Match(clause) : Match.Empty,
            Passive().Match(clause),
            Short().Match(clause),
        }.FirstOrDefault(m => m.Success)
            is { } said
        && clause[..said.Groups["deed"].Index] is var before
        && !Doubted().IsMatch(before)
        && !Others().IsMatch(before)
        && !Elsewhere().IsMatch(clause)
            ? said
            : null;

    private static IReadOnlyList<string>? DeedOf(Match said) =>
        Deeds.FirstOrDefault(d => said.Groups[d.Kind].Success).Tools;

    private static readonly (string Kind, IReadOnlyList<string> Tools)[] Deeds =
    [
        ("restart", ["restart", "reboot"]),
        ("start", ["start", "resume", "restart", "reboot"]),
        ("stop", ["stop", "shutdown", "suspend"]),
        ("move", ["migrate", "evacuate", "return"]),
        ("copy", ["clone"]),
        ("snapshot", ["create_snapshot", "snapshot"]),
        ("backup", ["backup"]),
        ("taken", ["create_snapshot", "snapshot", "backup"]),
        ("back", ["rollback", "restore"]),
        ("create", ["create", "clone", "restore", "backup", "snapshot"]),
        ("delete", ["delete", "destroy", "remove", "wipe", "forget"]),
        ("change", ["update", "resize", "install", "refresh", "unlock", "lock", "set", "enable", "disable"]),
    ];

    /// <summary>No deed is told without one of these, whole or within its word. They are found at once; the expressions below take a millisecond for a long sentence.</summary>
    private static readonly SearchValues<string> DeedWords = SearchValues.Create(
        [
            "started",
            "begun",
            "initiated",
            "triggered",
            "kicked",
            "booted",
            "cycled",
            "powered",
            "turned",
            "switched",
            "resumed",
            "paused",
            "stopped",
            "shut",
            "halted",
            "suspended",
            "migrated",
            "moved",
            "evacuated",
            "emptied",
            "cloned",
            "copied",
            "snapshotted",
            "taken",
            "took",
            "made",
            "created",
            "backed",
            "rolled",
            "reverted",
            "restored",
            "deleted",
            "destroyed",
            "wiped",
            "erased",
            "resized",
            "enlarged",
            "extended",
            "increased",
            "raised",
            "lowered",
            "changed",
            "updated",
            "upgraded",
            "set",
            "enabled",
            "disabled",
            "renamed",
            "installed",
            "locked",
            "executed",
            "ran",
            "applied",
            "cancelled",
            "acknowledged",
            "silenced",
            "fixed",
            "running",
            "up",
            "online",
            "down",
            "off",
            "done",
            "finished",
            "completed",
        ],
        StringComparison.OrdinalIgnoreCase
    );

    private const string Done =
        @"(?<deed>(?:(?<begun>(?:started|begun|initiated|triggered|kicked off) (?:a|an|the) (?:[\w-]+ )?(?:backup|snapshot|migration|move|clone|copy|restore|restart|reboot|shutdown|update|upgrade))"
        + @"|(?<restart>restarted|rebooted|power-cycled)|(?<start>started|booted|powered on|turned on|switched on|resumed|unpaused)"
        + @"|(?<stop>stopped|shut ?down|shut(?: [\w.-]+){1,3} down|powered off|powered down|turned off|switched off|halted|suspended|paused)"
        + @"|(?<move>migrated|moved|evacuated|emptied)|(?<copy>cloned|copied)|(?<snapshot>snapshotted|(?:taken|took|made|created) (?:a|an|the) (?:[\w-]+ )?snapshots?)"
        + @"|(?<backup>backed(?: [\w.-]+){0,3} up|(?:taken|took|made|created) (?:a|an|the) (?:[\w-]+ )?backups?)|(?<back>rolled(?: [\w.-]+){0,3} back|reverted|restored)|(?<create>created)"
        + @"|(?<delete>deleted|removed|destroyed|wiped|erased)|(?<change>resized|enlarged|extended|increased|raised|lowered|changed|updated|upgraded|set|enabled|disabled|renamed|installed|unlocked|locked)"
        + @"|(?<taken>taken)|(?<any>executed|ran|applied|cancelled|acknowledged|silenced|fixed))\b"
        // "I started by looking", "I created a summary" change nothing.
        + @"(?! (?:by(?! (?:me|jarvis)\b)|with|looking|reading|checking|from|out|there|short|into|on to|before|at the|my|nothing|none|get_\w+|(?:a|an|the|this) (?:[\w-]+ )?(?:summary|list|plan|table|overview|draft|search|query|check|report|look))\b))";

    private const string How = "now|just|already|also|then|successfully|safely|cleanly|gone ahead and|went ahead and";

    // "I have restarted", "I've now stopped", "I went ahead and moved".
    [GeneratedRegex($@"\b(?:I|we)(?:['’]ve)?(?: (?:have|had|{How}))*\s+{Done}", RegexOptions.IgnoreCase)]
    private static partial Regex First();

    [GeneratedRegex($@"^(?:(?:and|{How}) )*{Done}", RegexOptions.IgnoreCase)]
    private static partial Regex Going();

    [GeneratedRegex(@"\b(?:I|we)(?:['’]ve)?\b", RegexOptions.IgnoreCase)]
    private static partial Regex FirstPerson();

    // "Restarted plex.", "Done."; but "Stopped: nas", "Stopped guests are …" tell how things are.
    [GeneratedRegex(
        $@"^(?:(?:{How}) )*(?!(?:set|shut)\b){Done}(?= [\w""'“])(?! (?:guests|vms|containers|machines|services|nodes|since|on|at|in|and|or)\b)(?!.*(?::|\b(?:is|are|was|were|has|have)\b))|^(?<deed>Done|All done|(?:it|that)(?:['’]s| is) done|Finished|Completed)(?=[.!,;]|$| [–—-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Bare();

    // "plex was restarted", "the VM has been stopped", "web is now running".
    [GeneratedRegex(
        $@"\b(?:(?:has|have) (?:(?:{How}) )*been|was|were|got) (?:(?:now|just|successfully|safely|cleanly) )*{Done}|\b(?:is|are) (?:now )?(?:back )?(?<=now |back )(?:{Done}|(?<deed>(?<start>running|up|online)|(?<stop>down|off))\b)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Passive();

    // "Plex restarted successfully.", "Snapshot created."
    [GeneratedRegex(
        $@"\bsuccessfully {Done}|{Done} (?:successfully|cleanly|as (?:you )?(?:asked|requested|wished))\b|^(?:[\w.-]+ ){{1,4}}(?<deed>(?<restart>restarted|rebooted)|(?<move>migrated)|(?<copy>cloned)|(?<create>created)|(?<delete>deleted|removed)|(?<back>restored|rolled back)|(?<taken>taken)|(?<change>resized|updated|installed|unlocked))[.!]*$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Short();

    // What stands before a deed and takes it back, or puts it elsewhere than into what has happened.
    [GeneratedRegex(
        @"\b(?:not|never|nothing|nobody|none|no|cannot|\w+n['’]t|unable|failed|refused|denied|waits?|waiting|awaiting|will|would|could|can(?! confirm)|should|may|might|must|to be|being|if|whether|when|once|after|before|unless|until|as soon as|how|why|what|please|let me know)\b|['’](?:ll|d)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Doubted();

    // Who did it, or tells it, when it was not the one who answers.
    [GeneratedRegex(
        @"\w@\w|\b(?:(?<!as )you|they|he|she|someone|somebody|operator|administrator|watchdog|scheduler|manager|logs?|journal|history|audit|tasks?|events?|according)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Others();

    // "by root@pam", "at 03:00", "yesterday": so a log speaks.
    [GeneratedRegex(
        @"\bby (?!me\b|jarvis\b|\d)\S|\b(?:ago|yesterday|earlier|since|overnight|this morning|last (?:night|week|month|time|\w+day)|(?:at|on|until) \d[\d:.-]*|on \w+day)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Elsewhere();

    [GeneratedRegex(
        @"\b(?:yesterday|last (?:night|week|month|time)|(?:hours?|days?|weeks?|months?) ago)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex LongAgo();

    [GeneratedRegex(
        $@"\s*[;—–]\s*|\s+but\s+|,?\s+(?:so that|because|although|though|while|which|so)\s+|,\s*(?=(?:and |then |so )*(?:I|we|it|they|you|he|she|this|that|there|please|if|when|once)\b)|(?:,\s*(?:and\s+)?|\s+and\s+)(?=(?:(?:{How}) )*(?:(?:I|we|it|they|you)\b|{Done}))",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Clauses();

    [GeneratedRegex(@"(?<=[.!?])\s+|\n+")]
    private static partial Regex Sentences();

    // Of Markdown: what a line begins with, and what makes words bold.
    [GeneratedRegex(@"^\s*(?:[-*+>#]+|\d+\.)\s+|\*\*|`|^\s*[✅✔☑]\uFE0F?\s*")]
    private static partial Regex Marks();

    [GeneratedRegex(@"```.*?(?:```|$)", RegexOptions.Singleline)]
    private static partial Regex Fenced();
}
