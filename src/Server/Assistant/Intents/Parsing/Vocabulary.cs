using System.Collections.Frozen;
using Jarvis.Server.Clusters.Queries;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>The word lists of the intent parser, and lookups in them.</summary>
internal static class Vocabulary
{
    private const int MinCorrectableLength = 5;
    private const int MaxVerbDistance = 5;

    private static readonly FrozenSet<string> GuestNouns = WordLists.GetSet("guest-nouns");
    private static readonly FrozenSet<string> ServiceNames = WordLists.GetSet("service-names");
    private static readonly FrozenSet<string> ResourceNouns = WordLists.GetSet("resource-nouns");
    private static readonly FrozenSet<string> VerbsAfterSubject = WordLists.GetSet("verbs-after-subject");
    private static readonly FrozenSet<string> WordsBeforeBackupNoun = WordLists.GetSet("words-before-backup-noun");
    private static readonly FrozenSet<string> WordsAfterBackupNoun = WordLists.GetSet("words-after-backup-noun");

    private static readonly FrozenSet<string> StopWords = WordLists.GetSet("stop-words");

    private static readonly FrozenSet<string> CoreWords = WordLists.GetSet("core-words");

    // Words for the topics of questions. A word that is in none of these lists may carry meaning that the parser would
    // miss.
    private static readonly FrozenSet<string> TopicWords = WordLists.GetSet("topic-words");

    // Ordinary English words, which must not be corrected to one of the words above.
    private static readonly FrozenSet<string> OrdinaryWords = WordLists.GetSet("ordinary-words");

    // Third-person forms are left out, because they never express a request: "starts" and "backups" occur in questions.
    private static readonly FrozenDictionary<string, ActionKind> ActionVerbs = CreateVerbTable(
        (
            ActionKind.Start,
            "start started starting boot booted booting launch launched launching wake activate activated activating"
        ),
        (ActionKind.Shutdown, "shutdown stop stopped stopping halt halted halting"),
        (ActionKind.Stop, "kill killed killing terminate terminated terminating force-stop hard-stop"),
        (
            ActionKind.Restart,
            "restart reboot restarted restarting bounce bounced bouncing cycle cycling power-cycle reset resetting kick"
        ),
        (ActionKind.Suspend, "suspend suspended suspending pause paused pausing freeze freezing hibernate"),
        (ActionKind.Resume, "resume resumed resuming unpause unpaused unpausing unfreeze unsuspend continue"),
        (ActionKind.Snapshot, "snapshot snapshotted snapshotting checkpoint"),
        (ActionKind.Rollback, "revert reverted reverting"),
        (ActionKind.Backup, "backup vzdump"),
        (ActionKind.Restore, "restore restored restoring"),
        (
            ActionKind.Migrate,
            "migrate migrated migrating move moved moving relocate relocated relocating shift shifted "
                + "shifting transfer transferred transferring"
        ),
        (ActionKind.Clone, "clone cloned cloning duplicate duplicated duplicating copy copying"),
        (ActionKind.Resize, "resize resizing grow growing enlarge enlarging extend extending expand expanding"),
        (
            ActionKind.Change,
            "change changing set setting give giving increase increasing decrease lower raise reduce "
                + "assign bump boost tag tagging untag enable disable"
        ),
        (ActionKind.Rename, "rename renaming renamed"),
        (ActionKind.Evacuate, "evacuate evacuating evacuated drain draining vacate"),
        (ActionKind.Unlock, "unlock unlocking unlocked"),
        (ActionKind.Create, "create creating deploy deploying provision"),
        (
            ActionKind.Destroy,
            "destroy destroying destroyed delete deleting deleted remove removing removed wipe erase purge"
        )
    );

    /// <summary>Verbs for actions that do not apply to a whole guest or node. Most of them need a model.</summary>
    private static readonly FrozenSet<string> OtherActionVerbs = WordLists.GetSet("other-action-verbs");

    /// <summary>Two-word verbs. The second word may follow the object: "turn jellyfin off".</summary>
    private static readonly (string First, string Second, ActionKind Action)[] PhrasalVerbs =
    [
        ("put", "tag", ActionKind.Change),
        ("shut", "down", ActionKind.Shutdown),
        ("shutting", "down", ActionKind.Shutdown),
        ("power", "down", ActionKind.Shutdown),
        ("power", "off", ActionKind.Shutdown),
        ("powering", "off", ActionKind.Shutdown),
        ("powered", "off", ActionKind.Shutdown),
        ("powered", "down", ActionKind.Shutdown),
        ("powered", "on", ActionKind.Start),
        ("powering", "down", ActionKind.Shutdown),
        ("turn", "off", ActionKind.Shutdown),
        ("turning", "off", ActionKind.Shutdown),
        ("turned", "off", ActionKind.Shutdown),
        ("switch", "off", ActionKind.Shutdown),
        ("switching", "off", ActionKind.Shutdown),
        ("switched", "off", ActionKind.Shutdown),
        ("bring", "down", ActionKind.Shutdown),
        ("bringing", "down", ActionKind.Shutdown),
        ("take", "down", ActionKind.Shutdown),
        ("taking", "down", ActionKind.Shutdown),
        ("take", "offline", ActionKind.Shutdown),
        ("turn", "on", ActionKind.Start),
        ("turning", "on", ActionKind.Start),
        ("turned", "on", ActionKind.Start),
        ("switch", "on", ActionKind.Start),
        ("switching", "on", ActionKind.Start),
        ("switched", "on", ActionKind.Start),
        ("power", "on", ActionKind.Start),
        ("powering", "on", ActionKind.Start),
        ("power", "up", ActionKind.Start),
        ("spin", "up", ActionKind.Start),
        ("spinning", "up", ActionKind.Start),
        ("fire", "up", ActionKind.Start),
        ("firing", "up", ActionKind.Start),
        ("bring", "up", ActionKind.Start),
        ("bringing", "up", ActionKind.Start),
        ("bring", "back", ActionKind.Start),
        ("bring", "online", ActionKind.Start),
        ("get", "running", ActionKind.Start),
        ("get", "up", ActionKind.Start),
        ("get", "started", ActionKind.Start),
        ("wake", "up", ActionKind.Start),
        ("roll", "back", ActionKind.Rollback),
        ("rolling", "back", ActionKind.Rollback),
        ("rolled", "back", ActionKind.Rollback),
        ("go", "back", ActionKind.Rollback),
        ("reset", "to", ActionKind.Rollback),
        ("back", "up", ActionKind.Backup),
        ("get", "everything", ActionKind.Evacuate),
        ("backing", "up", ActionKind.Backup),
        ("backed", "up", ActionKind.Backup),
        ("make", "backup", ActionKind.Backup),
        ("take", "backup", ActionKind.Backup),
        ("run", "backup", ActionKind.Backup),
        ("do", "backup", ActionKind.Backup),
        ("create", "backup", ActionKind.Backup),
        ("start", "backup", ActionKind.Backup),
        ("taking", "backup", ActionKind.Backup),
        ("making", "backup", ActionKind.Backup),
        ("take", "snapshot", ActionKind.Snapshot),
        ("make", "snapshot", ActionKind.Snapshot),
        ("create", "snapshot", ActionKind.Snapshot),
        ("taking", "snapshot", ActionKind.Snapshot),
        ("making", "snapshot", ActionKind.Snapshot),
        ("creating", "snapshot", ActionKind.Snapshot),
        ("do", "snapshot", ActionKind.Snapshot),
        ("add", "snapshot", ActionKind.Snapshot),
        ("delete", "snapshot", ActionKind.DeleteSnapshot),
        ("remove", "snapshot", ActionKind.DeleteSnapshot),
        ("deleting", "snapshot", ActionKind.DeleteSnapshot),
        ("removing", "snapshot", ActionKind.DeleteSnapshot),
        ("drop", "snapshot", ActionKind.DeleteSnapshot),
        ("restore", "snapshot", ActionKind.Rollback),
        ("revert", "snapshot", ActionKind.Rollback),
        ("want", "snapshot", ActionKind.Snapshot),
        ("need", "snapshot", ActionKind.Snapshot),
        ("like", "snapshot", ActionKind.Snapshot),
        ("want", "backup", ActionKind.Backup),
        ("need", "backup", ActionKind.Backup),
        ("like", "backup", ActionKind.Backup),
        ("sure", "running", ActionKind.Start),
        ("sure", "started", ActionKind.Start),
        ("sure", "up", ActionKind.Start),
        ("sure", "on", ActionKind.Start),
        ("sure", "stopped", ActionKind.Shutdown),
        ("sure", "off", ActionKind.Shutdown),
        ("need", "running", ActionKind.Start),
        ("want", "running", ActionKind.Start),
        ("need", "up", ActionKind.Start),
        ("want", "up", ActionKind.Start),
        ("need", "online", ActionKind.Start),
        ("start", "up", ActionKind.Start),
        ("get", "going", ActionKind.Start),
        ("let", "run", ActionKind.Start),
        ("let", "continue", ActionKind.Resume),
        ("let", "go", ActionKind.Resume),
        ("shut", "off", ActionKind.Shutdown),
        ("get", "rid", ActionKind.Destroy),
        ("save", "backup", ActionKind.Backup),
        ("add", "tag", ActionKind.Change),
        ("remove", "tag", ActionKind.Change),
        ("delete", "tag", ActionKind.Change),
        ("put", "on", ActionKind.Migrate),
        ("put", "onto", ActionKind.Migrate),
        ("put", "sleep", ActionKind.Suspend),
        ("get", "off", ActionKind.Evacuate),
        ("make", "cores", ActionKind.Change),
        ("make", "memory", ActionKind.Change),
        ("make", "gb", ActionKind.Change),
        ("make", "bigger", ActionKind.Resize),
        ("make", "larger", ActionKind.Resize),
        ("upgrade", "cores", ActionKind.Change),
        ("upgrade", "memory", ActionKind.Change),
        ("upgrade", "ram", ActionKind.Change),
        ("upgrade", "gb", ActionKind.Change),
        ("needs", "cores", ActionKind.Change),
        ("needs", "memory", ActionKind.Change),
        ("needs", "ram", ActionKind.Change),
        ("take", "copy", ActionKind.Clone),
        ("create", "copy", ActionKind.Clone),
        ("create", "clone", ActionKind.Clone),
        ("make", "clone", ActionKind.Clone),
        ("remove", "lock", ActionKind.Unlock),
        ("clear", "lock", ActionKind.Unlock),
        ("release", "lock", ActionKind.Unlock),
        ("delete", "lock", ActionKind.Unlock),
        ("kick", "backup", ActionKind.Backup),
        ("kick", "snapshot", ActionKind.Snapshot),
        ("power", "cycle", ActionKind.Restart),
        ("make", "vm", ActionKind.Create),
        ("make", "container", ActionKind.Create),
        ("make", "copy", ActionKind.Clone),
        ("empty", "node", ActionKind.Evacuate),
        ("pull", "plug", ActionKind.Stop),
        ("force", "off", ActionKind.Stop),
        ("hard", "stop", ActionKind.Stop),
        ("force", "stop", ActionKind.Stop),
        ("move", "everything", ActionKind.Evacuate),
        ("move", "off", ActionKind.Evacuate),
        ("clear", "out", ActionKind.Evacuate),
        ("put", "maintenance", ActionKind.Evacuate),
        ("add", "memory", ActionKind.Change),
        ("add", "ram", ActionKind.Change),
        ("add", "cores", ActionKind.Change),
        ("add", "core", ActionKind.Change),
    ];

    // The words that a typo can be corrected to, verbs first.
    private static readonly string[] SpellingCandidates =
    [
        .. ActionVerbs
            .Keys.Concat(CoreWords)
            .Concat(TopicWords)
            .Where(w => w.Length >= MinCorrectableLength)
            .Distinct(StringComparer.Ordinal),
    ];

    private static readonly FrozenSet<string> Units = WordLists.GetSet("units");

    /// <summary>
    /// Whether the word has no meaning by itself. It counts as a name only together with other words.
    /// </summary>
    public static bool IsStopWord(string word) => StopWords.Contains(word);

    /// <summary>Whether the word is in the core vocabulary, and so is unlikely to be a misspelled name.</summary>
    public static bool IsCoreWord(string word) =>
        StopWords.Contains(word) || CoreWords.Contains(word) || ActionVerbs.ContainsKey(word) || Units.Contains(word);

    /// <summary>Whether the parser understands the word when it occurs in a question.</summary>
    public static bool IsKnownWord(string word) => IsCoreWord(word) || TopicWords.Contains(word);

    /// <summary>Returns all words for which <see cref="IsKnownWord"/> is true.</summary>
    public static HashSet<string> GetKnownWords() =>
        [.. StopWords, .. CoreWords, .. ActionVerbs.Keys, .. Units, .. TopicWords];

    /// <summary>Whether the word is a generic noun for guests or nodes.</summary>
    public static bool IsGuestNoun(string word) => GuestNouns.Contains(word);

    /// <summary>Whether the word is the name of a system service on a node.</summary>
    public static bool IsService(string word) =>
        ServiceNames.Contains(word) || word.EndsWith(".service", StringComparison.Ordinal);

    public static bool IsUnit(string word) => Units.Contains(word);

    /// <summary>
    /// Replaces unknown words that are one typo away from a known word, such as "memroy" or "contianers".
    /// </summary>
    public static TokenizedText CorrectSpelling(TokenizedText input)
    {
        // A word that is given as a name stays as typed.
        var words = input
            .Words.Select(
                (w, i) =>
                    w.Length >= MinCorrectableLength
                    && !IsCorrectlySpelled(w)
                    && !IsCorrectlySpelled(Stem(w))
                    && !IsCorrectlySpelled(w + "s")
                    && w.All(char.IsAsciiLetter)
                    && input.Words.ElementAtOrDefault(i - 1)
                        is not ("called" or "named" or "as" or "to" or "name" or "snapshot" or "tag")
                        ? FindCorrection(w) ?? w
                        : w
            )
            .ToList();
        return words.SequenceEqual(input.Words, StringComparer.Ordinal) ? input : input.WithCorrections(words);
    }

    /// <summary>
    /// Returns the words that are neither a resource name nor in any word list. A single one may be meant as a guest
    /// name.
    /// </summary>
    public static IReadOnlyList<string> FindUnknownWords(TokenizedText input) =>
        [
            .. input.Words.Where(w =>
                w.Length > 2
                && w is not TokenizedText.NamePlaceholder
                && !IsStopWord(w)
                && !IsCorrectlySpelled(w)
                && !IsCorrectlySpelled(Stem(w))
                && w.Any(char.IsAsciiLetter)
            ),
        ];

    public static bool IsCorrectlySpelled(string word) => IsKnownWord(word) || OrdinaryWords.Contains(word);

    private static string Stem(string word)
    {
        if (word.EndsWith("ing", StringComparison.Ordinal))
        {
            return word[..^3];
        }

        return word.EndsWith("ed", StringComparison.Ordinal) ? word[..^2] : word.TrimEnd('s', 'e');
    }

    private static string? FindCorrection(string word) =>
        SpellingCandidates.FirstOrDefault(s => s[0] == word[0] && FuzzyMatcher.IsTypo(word, s));

    /// <summary>
    /// Finds the first action in the words and its index. In a two-word verb, the second word decides: "take a
    /// snapshot", "start a backup".
    /// </summary>
    public static (ActionKind Action, int At)? FindAction(IReadOnlyList<string> words, int from = 0)
    {
        (ActionKind, int)? found = null;
        for (var index = from; index < words.Count && found is null; index++)
        {
            foreach (var (first, second, action) in PhrasalVerbs)
            {
                // "Run me through" and "bring me up to date" ask for information.
                if (
                    words[index] != first
                    || first is "run" or "bring" && words.ElementAtOrDefault(index + 1) is "me" or "us"
                    || first is "back" && StatementDetector.IsPredicate(words, index)
                    || first is "kick" && words.ElementAtOrDefault(index + 1) is not "off"
                )
                {
                    continue;
                }

                for (
                    var secondIndex = index + 1;
                    secondIndex < words.Count && secondIndex <= index + 7 && found is null;
                    secondIndex++
                )
                {
                    if (words[secondIndex] == second || second.Length > 3 && words[secondIndex] == second + "s")
                    {
                        found = (action, index);
                    }
                }

                if (found is not null)
                {
                    break;
                }
            }

            if (
                found is null
                && words[index] == "add"
                && index + 1 < words.Count
                && char.IsAsciiDigit(words[index + 1].FirstOrDefault())
            )
            {
                found = (ActionKind.Resize, index);
            }

            if (
                found is null
                && words[index] is "empty" or "clear"
                && words.ElementAtOrDefault(index + 1) is TokenizedText.NamePlaceholder
            )
            {
                found = (ActionKind.Evacuate, index);
            }

            if (
                found is null
                && words[index] is "send"
                && words.ElementAtOrDefault(index + 1) is TokenizedText.NamePlaceholder
                && words.Skip(index + 2).Any(w => w is "to" or "over")
            )
            {
                found = (ActionKind.Migrate, index);
            }

            if (
                found is null
                && words[index] is "run"
                && words.ElementAtOrDefault(index + 1) is TokenizedText.NamePlaceholder
                && (index == 0 || words[index - 1] is "to" or "you" or "and" or "then")
            )
            {
                found = (ActionKind.Start, index);
            }

            if (found is null && ActionVerbs.TryGetValue(words[index], out var verbAction) && !IsNoun(words, index))
            {
                found = (verbAction, index);
            }
        }

        return found;
    }

    /// <summary>
    /// Returns a copy in which action verbs that only a model can handle are replaced with a known action verb.
    /// </summary>
    public static TokenizedText NormalizeActionVerbs(TokenizedText input) =>
        input.WithWords([
            .. input.Words.Select((w, i) => OtherActionVerbs.Contains(w) && IsVerb(input.Words, i) ? "set" : w),
        ]);

    // "Free space", "update history" and "the backup schedule" are noun phrases. A verb needs an object.
    private static bool IsVerb(IReadOnlyList<string> words, int index) =>
        (index == 0 || words[index - 1] is not ("backup" or "backups" or "snapshot" or "snapshots"))
        && index + 1 < words.Count
        && words[index + 1] is var next
        && next is not ("me" or "us" or "on" or "about" or "of" or "for" or "in")
        && !IsSentenceSubject(words, index)
        && (IsStopWord(next) || !IsKnownWord(next) || words[index] is not "free" && IsResourceNoun(next));

    /// <summary>
    /// Whether the action word and its object are the subject of a statement: "upgrade node pve2 did not work".
    /// </summary>
    public static bool IsSentenceSubject(IReadOnlyList<string> words, int index) =>
        words
            .Skip(index + 1)
            .SkipWhile(w => w is "" or TokenizedText.NamePlaceholder or "on" || IsResourceNoun(w))
            .Take(2)
            .ToList() switch
        {
            // "Restart failed services."
            ["failed", var next] => IsStopWord(next) || next is "last" or "yesterday" or "today",
            [_, "you"] => false,
            [var verb, ..] => verb is "failed" || CanFollowSubject(verb),
            _ => false,
        };

    private static bool IsResourceNoun(string word) => ResourceNouns.Contains(word.TrimEnd('s'));

    private static bool CanFollowSubject(string word) => VerbsAfterSubject.Contains(word);

    // Action words are nouns in "the backup", "a snapshot", "boot order" and "backup jobs". "Give me" asks for
    // information.
    private static bool IsNoun(IReadOnlyList<string> words, int index)
    {
        var before = index > 0 ? words[index - 1] : "";
        var after = index + 1 < words.Count ? words[index + 1] : "";
        return words[index] switch
        {
            "give" => after is "me" or "us"
                || words
                    .Skip(index + 1)
                    .Take(MaxVerbDistance)
                    .Any(w =>
                        ActionVerbs.TryGetValue(w, out var action)
                        && action is ActionKind.Restart or ActionKind.Start or ActionKind.Snapshot or ActionKind.Backup
                    ),
            "tag" => before is TokenizedText.NamePlaceholder && after is ""
                || before is "the" or "a" or "with" or "have" or "has" or "no" or "which",
            "vzdump" => after is not (TokenizedText.NamePlaceholder or "it" or "them" or "vm" or "ct" or "container"),
            "kick" or "reset" => before is "the" && after is "off" or "button",
            "backup" or "snapshot" => WordsBeforeBackupNoun.Contains(before) || WordsAfterBackupNoun.Contains(after),
            "restart" or "start" or "stop" when before is "last" or "latest" or "previous" => true,
            "boot" or "start" => after is "order" or "time" or "disk" or "log" or "device" or "mode",
            "change" or "move" or "copy" => before is "a" or "the" or "any" or "this",
            _ => false,
        };
    }

    /// <summary>Whether an action verb starts at this index.</summary>
    public static bool StartsAction(IReadOnlyList<string> words, int index) =>
        index < words.Count && FindAction([.. words.Skip(index)]) is { At: 0 };

    private static FrozenDictionary<string, ActionKind> CreateVerbTable(
        params (ActionKind Action, string Words)[] verbs
    ) =>
        verbs
            .SelectMany(v => v.Words.Split(' ').Select(w => (w, v.Action)))
            .ToFrozenDictionary(p => p.w, p => p.Action, StringComparer.Ordinal);
}
