using System.Collections.Frozen;
using Jarvis.Server.Clusters.Queries;

namespace Jarvis.Server.Assistant.Intents.Parsing;

/// <summary>
/// An action that a user can request. The lowercase member names are used in replies and in the section names of
/// lexicon.txt.
/// </summary>
internal enum ActionKind
{
    Start,
    Shutdown,
    Stop,
    Restart,
    Suspend,
    Resume,
    Snapshot,
    Rollback,
    DeleteSnapshot,
    Backup,
    Migrate,
    Clone,
    Resize,
    Change,
    Rename,
    Evacuate,
    Unlock,
    Destroy,
    Restore,
    Create,
    Remember,
    Forget,
}

/// <summary>The word lists of the intent parser, and lookups in them.</summary>
internal static class Vocabulary
{
    private const int MinCorrectableLength = 5;
    private const int MaxVerbDistance = 5;

    private static readonly FrozenSet<string> StopWords = FrozenSet.ToFrozenSet(
        [
            "a",
            "an",
            "the",
            "my",
            "our",
            "your",
            "his",
            "their",
            "its",
            "it",
            "that",
            "this",
            "these",
            "those",
            "them",
            "they",
            "one",
            "ones",
            "other",
            "i",
            "me",
            "we",
            "us",
            "you",
            "is",
            "are",
            "was",
            "were",
            "be",
            "been",
            "being",
            "am",
            "do",
            "does",
            "did",
            "done",
            "has",
            "have",
            "had",
            "will",
            "would",
            "shall",
            "should",
            "can",
            "could",
            "may",
            "might",
            "must",
            "to",
            "of",
            "on",
            "in",
            "at",
            "by",
            "for",
            "from",
            "with",
            "without",
            "into",
            "onto",
            "over",
            "under",
            "about",
            "than",
            "as",
            "if",
            "or",
            "and",
            "but",
            "not",
            "no",
            "yes",
            "what",
            "which",
            "who",
            "where",
            "when",
            "why",
            "how",
            "there",
            "here",
            "any",
            "all",
            "every",
            "each",
            "some",
            "most",
            "least",
            "more",
            "less",
            "much",
            "many",
            "few",
            "up",
            "down",
            "out",
            "off",
            "so",
            "too",
            "very",
            "just",
            "now",
            "then",
            "again",
            "still",
            "yet",
            "ever",
            "never",
            "please",
            "up-to-date",
            "us",
        ],
        StringComparer.Ordinal
    );

    private static readonly FrozenSet<string> CoreWords = FrozenSet.ToFrozenSet(
        [
            "show",
            "tell",
            "give",
            "list",
            "find",
            "check",
            "look",
            "get",
            "display",
            "print",
            "count",
            "explain",
            "describe",
            "search",
            "locate",
            "running",
            "stopped",
            "paused",
            "offline",
            "online",
            "alive",
            "healthy",
            "down",
            "working",
            "okay",
            "fine",
            "broken",
            "wrong",
            "slow",
            "fast",
            "full",
            "empty",
            "free",
            "used",
            "left",
            "using",
            "vm",
            "vms",
            "container",
            "containers",
            "guest",
            "guests",
            "machine",
            "machines",
            "node",
            "nodes",
            "host",
            "hosts",
            "server",
            "servers",
            "cluster",
            "storage",
            "storages",
            "disk",
            "disks",
            "drive",
            "drives",
            "pool",
            "pools",
            "snapshot",
            "snapshots",
            "backup",
            "backups",
            "task",
            "tasks",
            "job",
            "jobs",
            "event",
            "events",
            "alert",
            "alerts",
            "log",
            "logs",
            "journal",
            "update",
            "updates",
            "upgrade",
            "package",
            "packages",
            "service",
            "services",
            "certificate",
            "certificates",
            "network",
            "interface",
            "interfaces",
            "bridge",
            "ceph",
            "zfs",
            "replication",
            "memory",
            "processor",
            "cores",
            "core",
            "load",
            "uptime",
            "version",
            "kernel",
            "space",
            "usage",
            "size",
            "status",
            "state",
            "health",
            "config",
            "configuration",
            "settings",
            "address",
            "addresses",
            "tag",
            "tags",
            "tagged",
            "name",
            "named",
            "called",
            "start",
            "stop",
            "shut",
            "restart",
            "pause",
            "suspend",
            "resume",
            "unlock",
            "lock",
            "move",
            "migrate",
            "clone",
            "copy",
            "restore",
            "delete",
            "remove",
            "destroy",
            "create",
            "make",
            "take",
            "roll",
            "back",
            "revert",
            "turn",
            "switch",
            "power",
            "boot",
            "kill",
            "force",
            "bring",
            "spin",
            "fire",
            "launch",
            "halt",
            "evacuate",
            "drain",
            "resize",
            "grow",
            "add",
            "set",
            "change",
            "rename",
            "increase",
            "undo",
            "wake",
            "today",
            "yesterday",
            "tonight",
            "night",
            "morning",
            "week",
            "month",
            "year",
            "hour",
            "hours",
            "minutes",
            "days",
            "day",
            "last",
            "recent",
            "recently",
            "newest",
            "latest",
            "past",
            "since",
            "ago",
            "before",
            "after",
            "hello",
            "help",
            "thanks",
            "everything",
            "anything",
            "something",
            "nothing",
            "problem",
            "problems",
            "error",
            "errors",
            "failed",
            "failing",
            "trouble",
            "issue",
            "issues",
            "quorum",
            "going",
            "happened",
            "happening",
        ],
        StringComparer.Ordinal
    );

    // Words for the topics of questions. A word that is in none of these lists may carry meaning that the parser would
    // miss.
    private static readonly FrozenSet<string> TopicWords = FrozenSet.ToFrozenSet(
        (string[])
            [
                .. "approval approvals awaiting awaits proposals proposed".Split(' '),
                .. "active address alarm alarms allocated am assigned autostart availability average backed bandwidth big biggest bios bond bonds bridges busiest busy capacity cert certificate certs chart consumers consuming contents".Split(
                    ' '
                ),
                .. "corosync cpu cpus critical cron ct cts daemon daemons daily dead doing dying eating enough ever expire expires fail failover failure failures fill filling graph greediest growing grown".Split(
                    ' '
                ),
                .. "ha hanging hard hardware hdd hdds heaviest high highest history hog hogging hosted hot hungriest hypervisors idle idlest image images incident incidents install installation installed ip ips iso".Split(
                    ' '
                ),
                .. "isos kernels ksmtuned lagging laggy largest limit load long look looked looks lowest lxc lxcs media metric metrics miss missed missing nearly need needed needs networks newer nic".Split(
                    ' '
                ),
                .. "nics notes now number nvme old oldest onboot order osd osds outdated outgoing overloaded overview patch patched patches peak pending percent physical pm postfix powered protected pve-cluster pve-firewall".Split(
                    ' '
                ),
                .. "pve-ha-crm pve-ha-lrm pvedaemon pveproxy pvestatd quorate ram ran range rebooted replicas replicated replications replicating report resilver resources restarted restorable right run runs scrub sent situation slowly sluggish smallest smart".Split(
                    ' '
                ),
                .. "spiceproxy ssd ssds ssh sshd ssl started stored struggling stuck succeed succeeded successful summary suspended swap syslog systemd takes taking temperature template templates time tls top total traffic".Split(
                    ' '
                ),
                .. "trend trending trends type units unprotected unresponsive up-to-date updated updates upgraded upgrades upid uptimes use uses valid vcpus virtual vlan vlans volume volumes vzdump vztmpl warning warnings wear".Split(
                    ' '
                ),
                .. "alongside another anybody anyone assistant attention available caused changed changes compute configured consumes consumers crash crashed description files filled happen happens headroom lacks lightest loaded occurred often reads reason share someone spare things times together until upload whose worried worry write writes".Split(
                    ' '
                ),
                .. "written above afternoon below couple entries exceeding fewer lately months overnight smaller percent three seven eight twelve sixteen twenty thirty fifty hundred compare room monday tuesday wednesday thursday friday saturday sunday".Split(
                    ' '
                ),
                .. "updating upgrading patching schedule schedules scheduled unusual specs temp temps temperatures overheating scrubbed migration migrations finished progress unused orphaned outage seems reachable unreachable degraded testing data clean balance".Split(
                    ' '
                ),
                .. "spent spend spending budget cost costs model models tokens wearout weekly well work worked workload workloads works worn zpool zpools".Split(
                    ' '
                ),
            ],
        StringComparer.Ordinal
    );

    // Ordinary English words, which must not be corrected to one of the words above.
    private static readonly FrozenSet<string> OrdinaryWords = FrozenSet.ToFrozenSet(
        (string[])
            [
                .. "able access according across actually additional advise advised afterwards against agree ahead air alone along alright also although always answer apart app appear appreciate apps area around art ask asked asking assuming".Split(
                    ' '
                ),
                .. "automatically away bad barely basically because bed begin behind believe best better between beyond black board body book books boss bother bread break build built business buy cable call came car care careful carry case".Split(
                    ' '
                ),
                .. "catch cause chair chance cheap child choose city clear clearly close cloud cold colleague color colour come company completely confirm consider considering continue cool country court cover cream curious currently customer".Split(
                    ' '
                ),
                .. "customers cut dance dark death debian decide deep develop die different dinner directly docker door draw dream dress drink during early earth easy eat education else email end enjoy enter equal even evening exact exactly".Split(
                    ' '
                ),
                .. "except execute exist extra eye face fact faith fall false family far father favour feel felt field fight file film final first floor focus folder follow forcefully forcibly forget found frame fresh friend front fruit fully".Split(
                    ' '
                ),
                .. "funny game gave generally girl given glass goes gone good government gracefully grand grass grateful great green group guess guy hand happy hardly head heart heavy hit holiday home hope hoping horse hotel house human".Split(
                    ' '
                ),
                .. "hypothetically idea ideas imagine immediately important include including index information initiate inner input instead itself jarvis joint judge juice keep kept kid kids kind knew know known large late later laugh law lead".Split(
                    ' '
                ),
                .. "learn leave legal let level life light like line lines linux little live local login looking lose lost lot lovely low lucky lunch made main major makes making man manually march match maybe meant meet met metal midnight minor".Split(
                    ' '
                ),
                .. "minute mixed moment money mostly mother mouse mouth movie music near nevermind new next nice noise normally north novel nurse ocean offer office once only open others outer own owner paint panel paper parent part party pass".Split(
                    ' '
                ),
                .. "password pay peace people perform perhaps person phone photo piano piece pilot pitch place plain plan plane plant plate play point poor possible possibly press price pride prime prize probably proceed produce program proof".Split(
                    ' '
                ),
                .. "properly proud provided public put queen question quick quickly quiet quite radio raise rapid rather reach react read ready real really receive recommend recommended refer refrain remember remind reply research result return".Split(
                    ' '
                ),
                .. "rich river rough round route royal rural safe safely said same saw say saying scale scene school scope score see seeing seem seemed seen sell send sense serve setup shape sharp sheet shift shirt shock shoot short shown side".Split(
                    ' '
                ),
                .. "sight simply sit site skill sleep slide slightly small smile smoke soft solid solve soon sorry sound south speak speed spend split spoke sport staff stage stair stand stay steam steel stick stock stone store storm story".Split(
                    ' '
                ),
                .. "straight strong student study stuff style such sugar suggest suggested sunny support suppose supposed supposing sure system table taken taste taxes teach teacher team tells test thank theme theoretically theory thick thing".Split(
                    ' '
                ),
                .. "think thinking third though thought through throw tired title told tomorrow took touch tough toward tower track trade trail train treat trial tribe trick tried trigger truck true truly trust truth try twice ubuntu uncle".Split(
                    ' '
                ),
                .. "understand union unity unless unsure upon upper urban user users usual usually value video visit vital voice walk wanted wants war warm waste watch water way weak website weekend weird went wheel whenever whether while white".Split(
                    ' '
                ),
                .. "whole whom wife win windows within woman wonder wondering world worse worst worth wrote yield young".Split(
                    ' '
                ),
            ],
        StringComparer.Ordinal
    );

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
    private static readonly FrozenSet<string> OtherActionVerbs = FrozenSet.ToFrozenSet(
        (string[])
            [
                .. "install reinstall uninstall apply update upgrade patch run execute download upload clean clear free prune trim fix repair replace configure mount unmount schedule acknowledge silence mute snooze renew sync".Split(
                    ' '
                ),
            ],
        StringComparer.Ordinal
    );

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

    private static readonly FrozenSet<string> Units = FrozenSet.ToFrozenSet(
        [
            "gb",
            "gib",
            "g",
            "mb",
            "mib",
            "m",
            "tb",
            "tib",
            "gigs",
            "gig",
            "gigabytes",
            "megabytes",
            "cores",
            "core",
            "cpus",
            "cpu",
            "hours",
            "hour",
            "days",
            "day",
            "minutes",
            "minute",
            "weeks",
            "lines",
            "percent",
            "%",
            "seconds",
        ],
        StringComparer.Ordinal
    );

    /// <summary>
    /// Whether the word has no meaning by itself. It counts as a name only together with other words.
    /// </summary>
    public static bool IsStopWord(string word) => StopWords.Contains(word);

    /// <summary>Whether the word is in the core vocabulary, and so is unlikely to be a misspelled name.</summary>
    public static bool IsCoreWord(string word) =>
        StopWords.Contains(word) || CoreWords.Contains(word) || ActionVerbs.ContainsKey(word) || Units.Contains(word);

    /// <summary>Whether the parser understands the word when it occurs in a question.</summary>
    public static bool IsKnownWord(string word) => IsCoreWord(word) || TopicWords.Contains(word);

    /// <summary>Whether the word is a generic noun for guests or nodes.</summary>
    public static bool IsGuestNoun(string word) =>
        word
            is "vm"
                or "vms"
                or "ct"
                or "cts"
                or "container"
                or "containers"
                or "lxc"
                or "lxcs"
                or "guest"
                or "guests"
                or "machine"
                or "machines"
                or "node"
                or "nodes"
                or "host"
                or "hosts"
                or "server"
                or "servers"
                or "box"
                or "boxes"
                or "everything"
                or "thing"
                or "things"
                or "stuff"
                or "system"
                or "instance"
                or "virtual"
                or "pool"
                or "workloads"
                or "number"
                or "id";

    /// <summary>Whether the word is the name of a system service on a node.</summary>
    public static bool IsService(string word) =>
        word
            is "pvedaemon"
                or "pveproxy"
                or "corosync"
                or "sshd"
                or "ssh"
                or "pvestatd"
                or "cron"
                or "postfix"
                or "chrony"
                or "pve-cluster"
                or "pve-firewall"
                or "pve-ha-lrm"
                or "pve-ha-crm"
                or "spiceproxy"
                or "ksmtuned"
        || word.EndsWith(".service", StringComparison.Ordinal);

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

    private static bool IsCorrectlySpelled(string word) => IsKnownWord(word) || OrdinaryWords.Contains(word);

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

    private static bool IsResourceNoun(string word) =>
        word.TrimEnd('s')
            is "node"
                or "host"
                or "vm"
                or "container"
                or "guest"
                or "storage"
                or "update"
                or "package"
                or "certificate"
                or "alert"
                or "incident";

    private static bool CanFollowSubject(string word) =>
        word
            is "is"
                or "are"
                or "was"
                or "were"
                or "did"
                or "does"
                or "has"
                or "had"
                or "will"
                or "would"
                or "can"
                or "could"
                or "should"
                or "must"
                or "may"
                or "might"
                or "never"
                or "still"
                or "broke"
                or "took"
                or "takes"
                or "went"
                or "got"
                or "hangs"
                or "keeps"
                or "seems"
                or "fails";

    // Action words are nouns in "the backup", "a snapshot", "boot order" and "backup jobs". "Give me" asks for
    // information.
    private static bool IsNoun(IReadOnlyList<string> words, int index)
    {
        var (before, after) = (index > 0 ? words[index - 1] : "", index + 1 < words.Count ? words[index + 1] : "");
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
            "backup" or "snapshot" => before
                is "the"
                    or "a"
                    or "an"
                    or "last"
                    or "latest"
                    or "newest"
                    or "any"
                    or "no"
                    or "recent"
                    or "every"
                    or "our"
                    or "my"
                    or "its"
                    or "previous"
                    or "good"
                    or "without"
                    or "have"
                    or "has"
                    or "failed"
                    or "which"
                || after
                    is "status"
                        or "job"
                        or "jobs"
                        or "report"
                        or "overview"
                        or "history"
                        or "list"
                        or "storage"
                        or "schedule"
                        or "server"
                        or "age"
                        or "coverage"
                        or "health"
                        or "failed"
                        or "fail"
                        or "tasks"
                        or "task"
                        or "audit"
                        or "state",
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
