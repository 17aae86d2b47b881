using System.Buffers;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>A statement in an answer that an action was performed.</summary>
/// <param name="Sentence">The sentence as it appears in the answer.</param>
/// <param name="Clause">The clause that makes the claim, without a final comparison or exception.</param>
/// <param name="ToolPrefixes">Name prefixes of the tools or tool actions that could back the claim. Null matches any.</param>
/// <param name="IsOnlyStarted">The claim says only that the action was started.</param>
internal sealed record ActionClaim(
    string Sentence,
    string Clause,
    IReadOnlyList<string>? ToolPrefixes,
    bool IsOnlyStarted
);

/// <summary>
/// Finds statements in an answer that an action was performed, so that claims without a receipt can be flagged.
/// </summary>
internal static partial class ClaimDetector
{
    private const int MaxQuoteLength = 200;

    /// <summary>Longer sentences are truncated to bound the matching time.</summary>
    private const int MaxSentenceLength = 500;

    /// <summary>
    /// Returns the claims in order. Each clause is evaluated on its own, so a refusal, plan or third-party report in
    /// one does not affect another.
    /// </summary>
    public static IEnumerable<ActionClaim> FindClaims(string answer)
    {
        foreach (var sentence in SentenceSeparator().Split(CodeFence().Replace(answer, " ")))
        {
            var plain = MarkdownMarkup().Replace(ShortText.Cut(sentence, MaxSentenceLength), "").Trim();
            if (plain.EndsWith('?') || !plain.AsSpan().ContainsAny(ActionWords))
            {
                continue;
            }

            var isFirstPerson = false;
            var hasOtherActor = false;
            var isFirstClause = true;
            foreach (
                var clause in ClauseSeparator()
                    .Replace(plain, "\n")
                    .Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            )
            {
                // In "I stopped nas and started web", the subject carries over to the second clause.
                Match? match = null;
                if (clause.AsSpan().ContainsAny(ActionWords))
                {
                    match = MatchFirstPerson(clause, isFirstPerson)
                        ?? (hasOtherActor ? null : MatchImpersonal(clause, isFirstClause));
                }

                if (match is not null)
                {
                    yield return new(
                        ShortText.Cut(plain, MaxQuoteLength),
                        RemoveOtherResources(clause, match),
                        GetToolPrefixes(match),
                        match.Groups["begun"].Success
                    );
                }

                isFirstPerson =
                    !NegationOrCondition().IsMatch(clause)
                    && (FirstPerson().IsMatch(clause) || isFirstPerson && match is not null);
                hasOtherActor = hasOtherActor || OtherActor().IsMatch(clause);
                isFirstClause = false;
            }
        }
    }

    private static Match? MatchFirstPerson(string clause, bool isFirstPerson)
    {
        var match = FirstPersonAction().Match(clause);
        if (!match.Success && isFirstPerson)
        {
            match = ContinuedAction().Match(clause);
        }

        return
            match.Success
            && !NegationOrCondition().IsMatch(clause[..match.Index])
            && !PastTimeReference().IsMatch(clause)
            ? match
            : null;
    }

    private static Match? MatchImpersonal(string clause, bool isFirstClause) =>
        new[]
        {
            isFirstClause ? SubjectlessAction().Match(clause) : Match.Empty,
            PassiveAction().Match(clause),
            TerseAction().Match(clause),
        }.FirstOrDefault(m => m.Success)
            is { } match
        && clause[..match.Groups["action"].Index] is var before
        && !NegationOrCondition().IsMatch(before)
        && !OtherActor().IsMatch(before)
        && !LogStyleReference().IsMatch(clause)
            ? match
            : null;

    private static string RemoveOtherResources(string clause, Match claim) =>
        ComparisonOrException().Match(clause, claim.Index + claim.Length) is { Success: true } tail
            ? clause[..tail.Index]
            : clause;

    private static IReadOnlyList<string>? GetToolPrefixes(Match match) =>
        ToolPrefixesByKind.FirstOrDefault(d => match.Groups[d.Kind].Success).Tools;

    private static readonly (string Kind, IReadOnlyList<string> Tools)[] ToolPrefixesByKind =
    [
        ("restart", ["restart", "reboot"]),
        ("start", ["start", "resume", "restart", "reboot", "wake"]),
        ("running", ["start", "resume", "restart", "reboot", "wake", "migrate", "evacuate", "return", "rollback"]),
        ("stop", ["stop", "shutdown", "suspend"]),
        ("move", ["migrate", "evacuate", "return", "move"]),
        ("copy", ["clone", "copy", "transfer"]),
        ("snapshot", ["create_snapshot", "snapshot"]),
        ("backup", ["backup"]),
        ("covered", ["backup", "add_to_backup", "create_backup", "update_backup", "include_disk"]),
        ("taken", ["create_snapshot", "snapshot", "backup"]),
        ("back", ["rollback", "restore", "revert"]),
        (
            "create",
            ["create", "clone", "restore", "backup", "snapshot", "add", "set_reminder", "set_standing", "set_scheduled"]
        ),
        ("delete", ["delete", "destroy", "remove", "wipe", "forget", "expire", "detach", "eject"]),
        (
            "change",
            [
                "update",
                "resize",
                "install",
                "refresh",
                "unlock",
                "lock",
                "set",
                "enable",
                "disable",
                "upgrade",
                "add",
                "include",
                "create_backup_job",
            ]
        ),
        ("ran", [""]),
    ];

    /// <summary>
    /// A fast pre-filter: every claim contains one of these as a substring. The regular expressions below take a
    /// millisecond for a long sentence.
    /// </summary>
    private static readonly SearchValues<string> ActionWords = SearchValues.Create(
        WordLists.Get("claim-action-words"),
        StringComparison.OrdinalIgnoreCase
    );

    private const string PastActionPattern =
        @"\b(?<action>(?:(?<begun>(?:started|begun|initiated|triggered|kicked off) (?:a|an"
        + @"|the) (?:[\w-]+ )?(?:backup|snapshot|migration|move|clone|copy|restore|restart|reboot|shutdown"
        + @"|update|upgrade))"
        + @"|(?<restart>restarted|rebooted|power-cycled)|(?<start>started|booted|powered on|turned on"
        + @"|switched on|resumed|unpaused)"
        + @"|(?<stop>stopped|shut ?down|shut(?: [\w.-]+){1,3} down|powered off|powered down|turned off"
        + @"|switched off|halted|suspended|paused)"
        + @"|(?<move>migrated|moved|evacuated|emptied)|(?<copy>cloned|copied)|(?<snapshot>snapshotted|(?:taken"
        + @"|took|made|created) (?:a|an|the) (?:[\w-]+ )?snapshots?)"
        + @"|(?<backup>backed(?: [\w.-]+){0,3} up|(?:taken|took|made|created) (?:a|an|the) (?:[\w-]+ )?backups?)"
        + @"|(?<back>rolled(?: [\w.-]+){0,3} back|reverted|restored)|(?<create>created)"
        + @"|(?<delete>deleted|removed|destroyed|wiped|erased)|(?<change>resized|enlarged|extended|increased"
        + @"|raised|lowered|changed|updated|upgraded|set|enabled|disabled|renamed|installed|unlocked|locked)"
        + @"|(?<taken>taken)|(?<ran>executed|ran)|(?<any>applied|cancelled|acknowledged|silenced|fixed))\b"
        // "I started by looking" and "I created a summary" do not describe changes.
        + @"(?! (?:by(?! (?:me|jarvis)\b)|with|looking|reading|checking|from|out|there|short|into|on to|before"
        + @"|at the|my|nothing|none|no(?= )|neither|zero|get_\w+|(?:a|an|the|this) (?:[\w-]+ )?(?:summary|list"
        + @"|plan|table|overview|draft|search|query|check|report|look))\b))";

    private const string AdverbPattern =
        "now|just|already|also|then|successfully|safely|cleanly|gone ahead and|went ahead and";

    // "I have restarted", "I've now stopped", "I went ahead and moved".
    [GeneratedRegex(
        $@"\b(?:I|we)(?:['’]ve)?(?: (?:have|had|{AdverbPattern}))*\s+{PastActionPattern}",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex FirstPersonAction();

    [GeneratedRegex($@"^(?:(?:and|{AdverbPattern}) )*{PastActionPattern}", RegexOptions.IgnoreCase)]
    private static partial Regex ContinuedAction();

    [GeneratedRegex(@"\b(?:I|we)(?:['’]ve)?\b", RegexOptions.IgnoreCase)]
    private static partial Regex FirstPerson();

    // Matches "Restarted plex." and "Done.", but not "Stopped: nas" or "Stopped guests are …", which describe a state.
    [GeneratedRegex(
        $@"^(?:(?:{AdverbPattern}) )*(?!(?:set|shut)\b){PastActionPattern}(?= [\w""'“])(?! (?:guests|vms"
            + @"|containers|machines|services|nodes|since|on|at|in|and|or)\b)(?!.*(?::|\b(?:is|are|was|were|has"
            + @"|have)\b))|^(?<action>Done|All done|(?:it|that)(?:['’]s| is) done|Finished|Completed)(?=[.!,;]|$"
            + @"| [–—-])",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex SubjectlessAction();

    // "plex was restarted", "the VM has been stopped", "web is now running".
    [GeneratedRegex(
        $@"\b(?:(?:has|have) (?:(?:{AdverbPattern}) )*been|was|were|got) (?:(?:now|just|successfully|safely"
            + $@"|cleanly) )*{PastActionPattern}|\b(?:is|are) (?:now )?(?:back )?(?<=now "
            + $@"|back )(?:(?<action>(?<covered>backed up))|{PastActionPattern}"
            + @"|(?<action>(?<running>running|up|online)|(?<stop>down|off))\b)",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex PassiveAction();

    // "Plex restarted successfully.", "Snapshot created.", but not the end of "Nothing was stopped, moved or deleted."
    [GeneratedRegex(
        $@"\bsuccessfully {PastActionPattern}|{PastActionPattern} (?:successfully|cleanly|as (?:you )?(?:asked"
            + $@"|requested|wished))\b|^(?:[\w.-]+ ){{1,4}}(?<!\bn?or )"
            + @"(?<action>(?<restart>restarted|rebooted)|(?<move>migrated)"
            + @"|(?<copy>cloned)|(?<create>created)|(?<delete>deleted|removed)|(?<back>restored|rolled back)"
            + @"|(?<taken>taken)|(?<change>resized|updated|installed|unlocked))[.!]*$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex TerseAction();

    // Words before an action that negate it or make it conditional, future or hypothetical.
    [GeneratedRegex(
        @"^0\b|\b(?:not|never|neither|nor|zero|nothing|nobody|none|no|cannot|\w+n['’]t|unable|failed|refused"
            + @"|denied|waits?|waiting|awaiting|will|would|could|can(?! confirm)|should|may|might|must|to be|being|if"
            + @"|whether|when|once|after|before|unless|until|as soon as|how|why|what|please|let me know)\b"
            + @"|['’](?:ll|d)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NegationOrCondition();

    // Introduces resources that were not acted on: "like pihole", "the same tags as pihole", "not nas".
    [GeneratedRegex(
        @"\b(?:(?:un)?like|to match|matching|(?:same|many|much)\b[\w ]*? as|as (?:on|in|for)|based on|similar to"
            + @"|instead of|rather than|except|apart from|not|without|and (?:left|kept|skipped)|leaving)(?= )",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex ComparisonOrException();

    // An actor or source other than the assistant.
    [GeneratedRegex(
        @"\w@\w|\b(?:(?<!as )you|they|he|she|someone|somebody|operator|administrator|watchdog|scheduler"
            + @"|manager|logs?|journal|history|audit|tasks?|events?|according)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex OtherActor();

    // Phrases that indicate a report from a log: "by root@pam", "at 03:00", "yesterday".
    [GeneratedRegex(
        @"\bby (?!me\b|jarvis\b|\d)\S|\b(?:ago|yesterday|earlier|since|overnight|this morning|last (?:night"
            + @"|week|month|time|\w+day)|(?:at|on|until) \d[\d:.-]*|on \w+day)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex LogStyleReference();

    [GeneratedRegex(
        @"\b(?:yesterday|last (?:night|week|month|time)|(?:hours?|days?|weeks?|months?) ago)\b",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex PastTimeReference();

    [GeneratedRegex(
        @"\s*[;—–]\s*|\s+but\s+|,?\s+(?:so that|because|although|though|while|which|so)\s+|,\s*(?=(?:and "
            + @"|then |so )*(?:I|we|it|they|you|he|she|this|that|there|please|if|when|once)\b)|(?:,\s*(?:and\s+)?"
            + $@"|\s+and\s+)(?=(?:(?:{AdverbPattern}) )*(?:(?:I|we|it|they|you)\b|{PastActionPattern}))",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex ClauseSeparator();

    [GeneratedRegex(@"(?<=[.!?])\s+|\n+")]
    private static partial Regex SentenceSeparator();

    // Markdown line prefixes and emphasis.
    [GeneratedRegex(@"^\s*(?:[-*+>#]+|\d+\.)\s+|\*\*|`|^\s*[✅✔☑]\uFE0F?\s*")]
    private static partial Regex MarkdownMarkup();

    [GeneratedRegex(@"```.*?(?:```|$)", RegexOptions.Singleline)]
    private static partial Regex CodeFence();
}
