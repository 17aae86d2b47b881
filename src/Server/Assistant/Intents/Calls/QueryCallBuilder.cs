using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Maps a question to the read-only tool calls that answer it.</summary>
internal sealed partial class QueryCallBuilder(
    TokenizedText input,
    IReadOnlyList<Mention> mentions,
    IReadOnlyList<ClusterView> clusters,
    DateTimeOffset now
)
{
    private readonly Mention? _guest = RefersToSameNode(input)
        ? null
        : mentions.FirstOrDefault(m => m.Guest is not null);
    private readonly Mention? _node =
        RefersToSameNode(input) && mentions.FirstOrDefault(m => m.Guest is not null) is { } neighbor
            ? GetNodeOfGuest(neighbor, clusters)
            : mentions.FirstOrDefault(m => m.Node is not null);
    private readonly Mention? _storage = mentions.FirstOrDefault(m => m.Storage is not null);

    private const int MaxTargets = 8;

    /// <summary>Returns the most likely lookup, or null if none answers the question.</summary>
    public Intent.ToolCalls? Build() => ListCandidates().FirstOrDefault();

    /// <summary>Every lookup that a word of the question suggests, the most likely first.</summary>
    public IEnumerable<Intent.ToolCalls> ListCandidates()
    {
        Func<Intent.ToolCalls?>[] matchers =
        [
            MatchSearch,
            MatchTaskLog,
            MatchSpending,
            MatchPastState,
            MatchTaskProgress,
            MatchBackups,
            MatchSnapshots,
            MatchStorageContent,
            MatchNodeDetails,
            MatchTasks,
            MatchAlerts,
            MatchEvents,
            MatchCause,
            MatchMetricHistory,
            MatchSlowness,
            MatchRanking,
            MatchStorageUsage,
            MatchGuests,
            MatchResourceList,
            MatchNodes,
            MatchStorage,
            MatchClusterOverview,
        ];
        return matchers.Select(topic => topic()).OfType<Intent.ToolCalls>();
    }

    /// <summary>Applies the previous topic to the subject of a follow-up: "and its disks?", "and hermes?".</summary>
    public Intent.ToolCalls? BuildFollowUp(Topic topic) => Build(topic, _guest ?? _node ?? _storage);

    private Intent.ToolCalls? Build(Topic topic, Mention? subject)
    {
        if (subject is null)
        {
            return null;
        }

        if (subject.Guest is not null && (_storage is null || topic is not (Topic.Full or Topic.Content)))
        {
            return topic switch
            {
                Topic.Disk or Topic.Disks or Topic.Settings => BuildRead(
                    "get_guest_config",
                    topic is Topic.Settings ? topic : Topic.Disk,
                    subject,
                    ArgumentsForGuest(subject)
                ),
                Topic.Snapshots => BuildRead("get_snapshots", topic, subject, ArgumentsForGuest(subject)),
                Topic.Backups or Topic.NoBackup => BuildRead(
                    "get_backups",
                    Topic.Backups,
                    subject,
                    ArgumentsForGuest(subject)
                ),
                Topic.Tasks or Topic.FailedTasks => BuildRead(
                    "get_recent_tasks",
                    topic,
                    subject,
                    topic is Topic.Tasks
                        ? ArgumentsForGuest(subject)
                        : ArgumentsForGuest(subject, ("errors_only", true))
                ),
                Topic.Events => BuildRead(
                    "get_events",
                    topic,
                    subject,
                    new() { ["target"] = $"guest/{subject.Guest.Vmid}" }
                ),
                Topic.Slow => BuildSlowGuestQuery(subject),
                Topic.Memory
                or Topic.Cpu
                or Topic.Uptime
                or Topic.Place
                or Topic.Address
                or Topic.Network
                or Topic.Full => BuildRead("get_guest_status", topic, subject, ArgumentsForGuest(subject)),
                _ => BuildRead("get_guest_status", Topic.Status, subject, ArgumentsForGuest(subject)),
            };
        }

        if (subject.Node is not null)
        {
            return GetNodeTool(topic) is { } tool
                ? BuildRead(tool, topic, subject, ArgumentsForNode(subject))
                : BuildRead("get_node_status", topic, subject, ArgumentsForNode(subject));
        }

        return subject.Storage is null ? null
            : topic is Topic.Content
                ? BuildRead("get_storage_content", topic, subject, new() { ["storage"] = subject.Storage.Name })
            : topic is Topic.Backups
                ? BuildRead("get_backups", topic, subject, new() { ["storage"] = subject.Storage.Name })
            : BuildRead("get_storage", Topic.Full, subject, []) with
            {
                Focus = new() { Storage = subject.Storage.Name },
            };
    }

    private static string? GetNodeTool(Topic topic) =>
        topic switch
        {
            Topic.Disk or Topic.Disks => "get_disks",
            Topic.Updates => "get_updates",
            Topic.Services => "get_services",
            Topic.Journal => "get_journal",
            Topic.Certificates => "get_certificates",
            Topic.Zfs => "get_zfs_pools",
            Topic.Ceph => "get_ceph_status",
            Topic.Ha => "get_ha_status",
            Topic.Replication => "get_replication",
            Topic.Network => "get_network",
            Topic.Temperature => "get_node_temperature",
            Topic.Tasks => "get_recent_tasks",
            Topic.Events => "get_events",
            _ => null,
        };

    private Intent.ToolCalls? MatchSearch()
    {
        if (input.Words.FirstOrDefault(w => IPAddress.TryParse(w, out _) && w.Any(c => c is '.' or ':')) is { } address)
        {
            return BuildRead("find_resource", Topic.SearchResults, null, new() { ["query"] = address });
        }

        if (
            !input.StartsWithAny("find", "search for", "search", "locate", "look for")
            || mentions.Any(m => m.Exact) && !input.StartsWithAny("search for")
        )
        {
            return null;
        }

        // The search text is used as typed, even if it resembles a name.
        var query = string.Join(
            ' ',
            TokenizedText
                .Parse(input.Text)
                .Words.Skip(1)
                .Where(w =>
                    !Vocabulary.IsStopWord(w)
                    && w
                        is not (
                            "vm"
                            or "container"
                            or "guest"
                            or "guests"
                            or "vms"
                            or "anything"
                            or "called"
                            or "named"
                        )
                )
        );
        return query.Length is > 0 and <= 100
            ? BuildRead("find_resource", Topic.SearchResults, null, new() { ["query"] = query })
            : null;
    }

    private Intent.ToolCalls? MatchTaskLog() =>
        input
            .Text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .FirstOrDefault(w => w.StartsWith("UPID:", StringComparison.OrdinalIgnoreCase))
            is { } upid
            ? BuildRead("get_task_log", Topic.TaskLog, null, new() { ["upid"] = upid.TrimEnd('?', '.', '!', ',', '"') })
            : null;

    private Intent.ToolCalls? MatchSpending() =>
        mentions.Count == 0
        && (
            input.HasAny("spent", "spend", "spending", "budget")
            || input.HasAny("cost", "costs")
                && input.HasAny("you", "model", "models", "tokens", "claude", "ai", "today", "month")
        )
            ? BuildRead("get_spend", Topic.Spend, null, [])
            : null;

    private Intent.ToolCalls? MatchPastState()
    {
        if (
            !(
                input.HasAny("was", "were", "did")
                && input.HasAny("state", "status", "look")
                && input.HasAny("cluster", "everything", "things")
            )
                && !input.HasPhrase(
                    "cluster at",
                    "like at",
                    "looked at",
                    "look at",
                    "state at",
                    "running at",
                    "status at",
                    "cluster look",
                    "was the cluster",
                    "were things at",
                    "how was everything at"
                )
            || QuantityParser.ParsePointInTime(input, now) is not { } timestamp
        )
        {
            return null;
        }

        return BuildRead(
            "get_cluster_at",
            Topic.PastState,
            null,
            new() { ["time"] = QuantityParser.FormatTimestamp(timestamp) }
        );
    }

    // "Is the migration done?", "is the backup still running?"
    private Intent.ToolCalls? MatchTaskProgress() =>
        input.HasAny("migration", "migrations", "restore", "clone", "backup", "backups")
        && input.StartsWithAny("is", "are", "has", "did", "any")
        && (
            input.HasAny("finished", "finish", "progress", "underway")
            || input.HasPhrase("still running", "still going", "done yet")
            || input.HasAny("migration", "migrations")
        )
        && !input.HasAny("failed", "fail", "errors", "night")
            ? BuildRead("get_recent_tasks", Topic.Tasks, _guest, _guest is { } guest ? ArgumentsForGuest(guest) : [])
            : null;

    private Intent.ToolCalls? MatchBackups()
    {
        // In "is it back up?", "back up" means running again.
        if (
            !input.HasAny("backup", "backups", "backed", "restorable", "vzdump", "unprotected")
            && (
                !input.HasPhrase("back up")
                || input.StartsWithAny("is", "are") && !input.HasPhrase("to back up")
                || input.HasAny("come", "came")
                || StatementDetector.IsPredicate(input.Words, input.IndexOf("back up"))
            )
        )
        {
            return null;
        }

        var asksForMissing =
            input.HasAny("forgot", "forgotten")
            || input.HasPhrase(
                "no backup",
                "no backups",
                "without backup",
                "without a backup",
                "without backups",
                "not backed",
                "never backed",
                "missing backup",
                "missing backups",
                "not have a backup",
                "not have backups",
                "lack",
                "lacks",
                "unprotected",
                "lacking",
                "have no",
                "has no",
                "without any",
                "not being backed",
                "no recent backup",
                "not protected",
                "need a backup",
                "needs a backup",
                "need backing up"
            );
        if (
            input.HasAny(
                "failed",
                "fail",
                "failing",
                "errors",
                "error",
                "succeed",
                "succeeded",
                "successful",
                "work",
                "worked",
                "ran"
            ) && _guest is null
        )
        {
            var filter = _node is { } node ? ArgumentsForNode(node) : [];
            filter["errors_only"] = true;
            return BuildRead("get_recent_tasks", Topic.FailedTasks, _node, filter);
        }

        if (_guest is { } failedGuest && input.HasAny("failed", "fail", "failing", "error", "errors"))
        {
            return BuildRead(
                "get_recent_tasks",
                Topic.FailedTasks,
                failedGuest,
                ArgumentsForGuest(failedGuest, ("errors_only", true))
            );
        }

        var arguments = _guest is { } guest && !asksForMissing ? ArgumentsForGuest(guest) : [];
        var storage = mentions.FirstOrDefault(m =>
            m.Storage is not null
            && m.At > 0
            && input.Words[m.At - 1] is "on" or "in" or "at" or "the" or "from" or "to"
            && (m.Guest is null || m != _guest || input.HasPhrase($"on {input.Words[m.At]}", $"in {input.Words[m.At]}"))
        );
        if (storage is { Guest: null })
        {
            arguments["storage"] = storage.Storage!.Name;
        }
        else if (storage is not null && storage.Guest == _guest?.Guest)
        {
            arguments = new() { ["storage"] = storage.Storage!.Name };
        }

        if (QuantityParser.ParseDays(input) is { } days)
        {
            arguments["max_age_days"] = days;
        }

        return BuildRead(
            "get_backups",
            asksForMissing || QuantityParser.ParseDays(input) is not null ? Topic.NoBackup : Topic.Backups,
            _guest,
            arguments
        );
    }

    private Intent.ToolCalls? MatchSnapshots() =>
        (input.HasAny("snapshot", "snapshots") || input.HasAny("roll", "revert") && input.Words[^1] is "to")
        && _guest is { } guest
            ? BuildRead("get_snapshots", Topic.Snapshots, guest, ArgumentsForGuest(guest))
            : null;

    private Intent.ToolCalls? MatchStorageContent()
    {
        var kind =
            input.HasAny("iso", "isos") || input.HasPhrase("install image", "install images", "installation media")
                ? "iso"
            : input.HasAny("template", "templates") && !input.HasPhrase("vm template") ? "vztmpl"
            : (input.HasAny("images") || input.HasPhrase("vm disks")) && _storage is not null ? "images"
            : null;
        var asksForContent =
            kind is not null
            || input.HasPhrase(
                "what is on",
                "what is stored",
                "what lies",
                "contents of",
                "content of",
                "stored on",
                "files on",
                "whats on",
                "what do we have on",
                "what is in"
            )
            || _storage is not null
                && _guest is null
                && !input.HasAny("most", "which")
                && input.HasPhrase(
                    "taking up",
                    "takes up",
                    "using up",
                    "uses up",
                    "eating up",
                    "filling up",
                    "fills up"
                )
                && input.StartsWithAny("what");
        if (!asksForContent)
        {
            return null;
        }

        if (_storage is { } storage)
        {
            return BuildRead(
                "get_storage_content",
                Topic.Content,
                storage,
                kind is null
                    ? new() { ["storage"] = storage.Storage!.Name }
                    : new() { ["storage"] = storage.Storage!.Name, ["content"] = kind }
            );
        }

        if (kind is null)
        {
            return null;
        }

        var storageNames = clusters
            .SelectMany(c => c.Storages)
            .Where(s => !s.Missing && s.Content.Contains(kind, StringComparer.Ordinal))
            .Select(s => s.Name)
            .Distinct(StringComparer.Ordinal)
            .Take(4)
            .ToList();
        return storageNames.Count == 0
            ? null
            : new(
                [
                    .. storageNames.Select(h => new ToolCallRequest(
                        "get_storage_content",
                        new() { ["storage"] = h, ["content"] = kind }
                    )),
                ],
                Topic.Content,
                true
            );
    }

    /// <summary>
    /// Matches questions about the details of one node or of all nodes, such as updates, services and disks.
    /// </summary>
    private Intent.ToolCalls? MatchNodeDetails()
    {
        var topic =
            input.HasAny(
                "update",
                "updates",
                "updated",
                "updating",
                "upgrading",
                "patching",
                "upgrade",
                "upgrades",
                "outdated",
                "patches",
                "patch",
                "packages",
                "package",
                "up-to-date",
                "patched"
            )
            || input.HasPhrase("up to date") && !input.HasAny("replication", "replicas")
            || input.HasAny("newer", "newest", "latest")
                && input.HasAny("version", "versions", "release")
                && _guest is null
                ? Topic.Updates
            : _guest is null
            && (
                input.HasAny("temperature", "temperatures", "temp", "temps", "hot", "warm", "overheating")
                && (
                    _node is not null
                    || input.HasAny("node", "nodes", "host", "hosts", "server", "servers", "cpu", "cpus")
                )
            )
                ? Topic.Temperature
            : input.HasAny("certificate", "certificates", "cert", "certs", "tls", "ssl") ? Topic.Certificates
            : input.HasAny("journal", "syslog", "dmesg")
            || input.HasAny("log", "logs")
                && !input.HasAny("event", "task")
                && _guest is null
                && (_node is not null || FindServiceName() is not null)
                ? Topic.Journal
            : input.HasAny("service", "services", "daemon", "daemons", "systemd", "units")
            || _guest is null && FindServiceName() is not null
                ? Topic.Services
            : input.HasAny("smart", "wearout", "ssd", "ssds", "nvme", "hdd", "hdds", "wear")
            || input.HasPhrase(
                "physical disk",
                "physical disks",
                "disk health",
                "hard drive",
                "hard drives",
                "health of the disks"
            )
            || input.HasAny("disk", "disks", "drive", "drives")
                && _guest is null
                && (
                    _node is not null && !input.HasAny("full", "space", "free", "usage", "root")
                    || input.HasAny(
                        "health",
                        "healthy",
                        "dying",
                        "die",
                        "dies",
                        "dead",
                        "fail",
                        "failing",
                        "worn",
                        "bad",
                        "broken"
                    )
                )
                ? Topic.Disks
            : input.HasAny("zfs", "zpool", "zpools", "scrub", "scrubbed", "resilver") ? Topic.Zfs
            : input.HasAny("ceph", "osd", "osds") ? Topic.Ceph
            : input.HasAny("ha") || input.HasPhrase("high availability", "failover") ? Topic.Ha
            : input.HasAny("replication", "replications", "replicated", "replicating", "replicas") ? Topic.Replication
            : _guest is null
                && input.HasAny(
                    "bridge",
                    "bridges",
                    "vlan",
                    "vlans",
                    "nic",
                    "nics",
                    "bond",
                    "bonds",
                    "interface",
                    "interfaces"
                )
            || _guest is null && _node is not null && input.HasAny("ip", "ips", "address", "addresses")
            || input.HasAny("network", "networks") && _guest is null && ParseThroughputMeasure() is null
                ? Topic.Network
            : (Topic?)null;
        if (topic is not { } nodeTopic || GetNodeTool(nodeTopic) is not { } tool)
        {
            return null;
        }

        // These tools cover the whole cluster. The others need a node, and are called for every node if the message
        // names none.
        if (_node is null && _guest is { Guest: { } guest } && nodeTopic is Topic.Ha or Topic.Replication)
        {
            return BuildRead(tool, nodeTopic, _guest, []);
        }

        if (_node is null && nodeTopic is Topic.Zfs or Topic.Ceph or Topic.Ha or Topic.Replication or Topic.Network)
        {
            return BuildRead(tool, nodeTopic, null, []);
        }

        if (_guest is not null && _node is null && nodeTopic is not Topic.Disks)
        {
            return null;
        }

        return new(
            [.. GetTargetNodes().Select(n => new ToolCallRequest(tool, CreateNodeToolArguments(n, nodeTopic)))],
            nodeTopic,
            true
        )
        {
            Target = _node,
        };
    }

    private JsonObject CreateNodeToolArguments(Mention node, Topic topic)
    {
        var arguments = ArgumentsForNode(node);
        if (topic is Topic.Services or Topic.Journal && FindServiceName() is { } unit)
        {
            arguments["unit"] = unit;
        }

        if (topic is Topic.Journal && QuantityParser.ParseLineCount(input) is { } lines)
        {
            arguments["lines"] = lines;
        }

        return arguments;
    }

    private string? FindServiceName() => input.Words.FirstOrDefault(Vocabulary.IsService);

    private Intent.ToolCalls? MatchTasks()
    {
        var failed =
            input.HasAny("failed", "fail", "failing", "error", "errors", "failures")
            || input.HasPhrase("go wrong", "went wrong", "gone wrong");
        if (
            !input.HasAny("task", "tasks", "job", "jobs")
            && !(
                failed
                && input.HasPhrase(
                    "what failed",
                    "anything failed",
                    "did anything fail",
                    "has anything failed",
                    "what has failed"
                )
            )
        )
        {
            return null;
        }

        var arguments =
            _guest is { } guest ? ArgumentsForGuest(guest)
            : _node is { } node ? ArgumentsForNode(node)
            : [];
        if (failed)
        {
            arguments["errors_only"] = true;
        }

        if (QuantityParser.ParseNumberBefore(input, "tasks", "jobs") is { } limit)
        {
            arguments["limit"] = limit;
        }

        return BuildRead("get_recent_tasks", failed ? Topic.FailedTasks : Topic.Tasks, _guest ?? _node, arguments);
    }

    /// <summary>
    /// Matches questions about current problems. Past problems are looked up in the event log instead.
    /// </summary>
    private Intent.ToolCalls? MatchAlerts() =>
        (
            input.HasAny("alert", "alerts", "alarm", "alarms", "incident", "incidents")
            || input.HasAny("warning", "warnings", "critical")
                && (
                    input.HasAny("active", "open", "current", "currently", "moment")
                    || input.Text.Contains("right now", StringComparison.OrdinalIgnoreCase)
                )
        )
        && (_guest ?? _node) is null
        && QuantityParser.ParsePeriodStart(input, now) is null
        && QuantityParser.ParsePeriodEnd(input, now) is null
        && !input.HasAny("was", "were", "had", "last", "past", "latest", "recent", "recently", "history", "old")
            ? BuildRead(
                input.HasAny("incident", "incidents") ? "get_incidents" : "get_alerts",
                Topic.ActiveProblems,
                null,
                []
            )
            : null;

    private Intent.ToolCalls? MatchEvents()
    {
        var problems =
            input.HasAny(
                "alert",
                "alerts",
                "alarm",
                "alarms",
                "warning",
                "warnings",
                "incident",
                "incidents",
                "errors",
                "unusual",
                "strange",
                "suspicious"
            )
            || (_guest ?? _node) is null && input.HasAny("crash", "crashed", "crashes", "died");
        if (
            !problems
            && !input.HasAny("event", "events", "happen", "happened", "happening", "occurred", "changed", "changes")
            && !input.HasPhrase(
                "what did i miss",
                "what have i missed",
                "what went wrong",
                "anything new",
                "what is new",
                "what has been going on",
                "what was going on",
                "did you do",
                "have you done",
                "did i do",
                "have i done",
                "did i change",
                "did you change"
            )
        )
        {
            return null;
        }

        var arguments = new JsonObject();
        if (problems || input.HasAny("critical") || input.HasPhrase("went wrong"))
        {
            arguments["at_least"] =
                input.HasAny("critical") ? "critical"
                : input.HasAny("errors") && !input.HasAny("warnings", "alerts") ? "error"
                : "warning";
        }

        if (input.HasPhrase("did you", "have you"))
        {
            arguments["source"] = "assistant";
        }
        else if (input.HasPhrase("what did i", "what have i") && !input.HasAny("miss", "missed"))
        {
            arguments["source"] = "user";
        }

        return BuildEventQuery(arguments, problems ? Topic.PastProblems : Topic.Events);
    }

    /// <summary>Matches questions about who or what caused a change, which the event log answers.</summary>
    private Intent.ToolCalls? MatchCause() =>
        (_guest ?? _node) is not null
        && !input.StartsWithAny("how much", "how many cores", "how many cpus")
        && !input.HasAny("leave")
        && (
            Vocabulary.FindAction(input.Words) is not null
            || input.HasAny("crash", "crashed", "died")
            || _guest?.Guest?.Status is GuestStatus.Stopped && input.HasAny("down", "off", "offline", "running")
        )
        && (
            input.HasAny(
                "who",
                "whose",
                "why",
                "caused",
                "reason",
                "somebody",
                "someone",
                "anybody",
                "anyone",
                "crash",
                "crashed",
                "died"
            ) || input.HasPhrase("how often", "how many times", "how come", "did i", "did you", "have you", "what made")
        )
            ? BuildEventQuery([], Topic.Events)
            : null;

    private Intent.ToolCalls BuildEventQuery(JsonObject arguments, Topic topic)
    {
        if (_guest is { } guest)
        {
            arguments["target"] = $"guest/{guest.Guest!.Vmid}";
        }
        else if (_node is { } node)
        {
            arguments["node"] = node.Node!.Name;
        }

        if (QuantityParser.ParsePeriodStart(input, now) is { } from)
        {
            arguments["from"] = QuantityParser.FormatTimestamp(from);
        }

        if (QuantityParser.ParsePeriodEnd(input, now) is { } to)
        {
            arguments["to"] = QuantityParser.FormatTimestamp(to);
        }

        if (QuantityParser.ParseNumberBefore(input, "events", "alerts", "warnings", "errors") is { } limit and <= 200)
        {
            arguments["limit"] = limit;
        }

        return BuildRead("get_events", topic, _guest ?? _node, arguments);
    }

    private Intent.ToolCalls? MatchMetricHistory()
    {
        var subject = _guest ?? _node ?? _storage;
        var range = QuantityParser.ParseMetricRange(input);
        var isForecast =
            (
                input.HasPhrase("when will", "how long until", "how soon", "run out", "running out", "fill up")
                || _storage is not null && input.HasAny("growing", "growth")
            ) && subject?.Guest is null;
        if (
            subject is null
            || range is null
                && !isForecast
                && (
                    input.HasPhrase("load average")
                    || !input.HasAny(
                        "history",
                        "trend",
                        "trends",
                        "trending",
                        "graph",
                        "chart",
                        "growing",
                        "grown",
                        "average",
                        "peak",
                        "over"
                    )
                )
        )
        {
            return null;
        }

        // A local storage fills up at a different rate on each node.
        if (
            isForecast
            && clusters.SelectMany(c => c.Storages).Count(s => !s.Missing && s.Name == subject.Storage?.Name) > 1
        )
        {
            return input.HasPhrase("running out") ? null : ForecastOnEachNode(subject);
        }

        if (isForecast)
        {
            range ??= "month";
        }

        var metric =
            input.HasAny("disk") && input.HasAny("writes", "write", "written") ? "disk_write"
            : input.HasAny("disk") && input.HasAny("reads", "read") ? "disk_read"
            : input.HasAny("cpu", "processor", "load") ? "cpu"
            : input.HasAny("memory", "ram") ? "memory"
            : input.HasAny("disk", "space", "storage", "usage", "full")
                ? subject.Storage is not null && subject.Guest is null ? "disk"
                    : input.HasPhrase("cpu usage") ? "cpu"
                    : "disk"
            : input.HasAny("network", "traffic", "bandwidth")
                ? input.HasAny("out", "outgoing", "upload", "sent") ? "net_out"
                    : "net_in"
            : subject.Storage is not null && subject.Guest is null && subject.Node is null ? "disk"
            : null;
        if (metric is null)
        {
            return null;
        }

        var arguments = new JsonObject
        {
            ["target"] =
                subject.Guest is { } guest ? $"guest/{guest.Vmid}"
                : subject.Node is { } node ? $"node/{node.Name}"
                : $"storage/{subject.Storage!.Id}",
            ["metric"] = metric,
        };
        if (range is not null)
        {
            arguments["range"] = range;
        }

        return BuildRead("get_metrics_history", Topic.History, subject, arguments);
    }

    private Intent.ToolCalls? ForecastOnEachNode(Mention storage)
    {
        var parts = clusters
            .Where(c => c.Key == storage.Cluster)
            .SelectMany(c => c.Storages)
            .Where(s => !s.Missing && s.Name == storage.Called)
            .Select(s =>
                BuildRead(
                    "get_metrics_history",
                    Topic.History,
                    storage with
                    {
                        Storage = s,
                    },
                    new()
                    {
                        ["target"] = $"storage/{s.Id}",
                        ["metric"] = "disk",
                        ["range"] = "month",
                    }
                ) with
                {
                    Preamble = $"On {s.Node}:",
                }
            )
            .ToList();
        return parts.Count is 0 or > MaxTargets ? null : ReadCandidates.Combine(parts);
    }

    private Intent.ToolCalls? MatchSlowness()
    {
        if (
            !input.HasAny(
                "slow",
                "slowly",
                "sluggish",
                "lagging",
                "laggy",
                "unresponsive",
                "hanging",
                "stuck",
                "struggling",
                "hot",
                "overloaded"
            ) && input.Words is not (["why"] or ["why", "not"])
        )
        {
            return null;
        }

        return _guest is { } guest ? BuildSlowGuestQuery(guest)
            : _node is { } node
                ? new(
                    [
                        new("get_node_status", ArgumentsForNode(node)),
                        new("get_cluster_resources", new() { ["type"] = "vm" }),
                    ],
                    Topic.Slow,
                    true
                )
                {
                    Target = node,
                    Focus = input.HasAny("memory", "ram")
                        ? new()
                        {
                            Node = node.Node!.Name,
                            Measure = Topic.Memory,
                            Details = ["arc"],
                        }
                        : new() { Node = node.Node!.Name, Measure = Topic.Cpu },
                }
            : new(
                [new("get_cluster_status", []), new("get_cluster_resources", new() { ["type"] = "vm" })],
                Topic.Slow,
                true
            )
            {
                Focus = new() { Measure = Topic.Cpu },
            };
    }

    private Intent.ToolCalls BuildSlowGuestQuery(Mention guest) =>
        new(
            [
                new("get_guest_status", ArgumentsForGuest(guest)),
                new("get_node_status", new() { ["node"] = guest.Guest!.Node }),
            ],
            Topic.Slow,
            guest.Exact
        )
        {
            Target = guest,
        };

    private Intent.ToolCalls? MatchRanking()
    {
        var threshold = QuantityParser.ParseThreshold(input);
        var asksForCapacity =
            input.HasPhrase(
                "another vm",
                "another container",
                "another guest",
                "a new vm",
                "a new container",
                "a new guest",
                "room for",
                "most room"
            ) && input.HasAny("which", "where", "what")
            || input.HasAny("where")
                && input.HasAny("put", "place", "free")
                && !input.HasAny("disk", "storage", "space");
        var asksAboutShortage =
            _guest is null
            && input.HasAny("memory", "ram", "cpu")
            && input.HasPhrase("low on", "out of", "short on", "short of", "tight on", "enough memory", "enough ram")
            && !input.HasAny("vm", "vms", "guest", "guests", "container", "containers");
        var wantsLowest = input.HasAny("least", "lowest", "idle", "idlest", "smallest", "lightest");
        var wantsHighest =
            asksAboutShortage
            || input.HasAny(
                "most",
                "highest",
                "biggest",
                "largest",
                "top",
                "hungriest",
                "busiest",
                "heaviest",
                "hogging",
                "hog",
                "hogs",
                "eating",
                "eats",
                "consuming",
                "consumes",
                "greediest",
                "loaded"
            )
            || ParseThroughputMeasure() is not null && input.StartsWithAny("what", "who", "which")
            || input.HasPhrase(
                "what is using",
                "who is using",
                "which is using",
                "using up",
                "uses up",
                "taking up",
                "by cpu",
                "by memory",
                "by ram",
                "by usage",
                "by size",
                "by disk"
            )
            || AsksForTopConsumer();
        if (
            !wantsLowest && !wantsHighest && !asksForCapacity && threshold is null
            || _guest is not null && _node is null
        )
        {
            return null;
        }

        // The resource with the most free capacity is the one with the lowest usage.
        wantsLowest = asksForCapacity || wantsLowest ^ input.HasAny("free", "available", "spare", "headroom", "left");
        var measure = ParseThroughputMeasure()
            ?? (
                input.HasAny("cpu", "processor", "busiest", "load", "loaded", "compute", "busy", "idle", "idlest")
                    ? Topic.Cpu
                : input.HasAny("disk", "space", "storage", "storages", "full") && !asksForCapacity ? Topic.Disk
                : Topic.Memory
            );
        var nodes =
            (
                asksAboutShortage
                || input.HasAny("node", "nodes", "host", "hosts", "server", "servers")
                || asksForCapacity && input.HasAny("where")
            ) && _node is null;
        var kind =
            nodes ? "node"
            : input.HasAny("storage", "storages", "pool", "pools")
            && measure is Topic.Disk
            && !input.HasAny("vm", "vms", "guest", "guests", "container", "containers", "what")
                ? "storage"
            : "vm";
        if (kind is "storage" && (threshold is not null || wantsHighest))
        {
            return BuildRead("get_storage", Topic.Full, null, []) with { Focus = new() { Threshold = threshold } };
        }

        if (asksForCapacity && kind is "vm")
        {
            return null;
        }

        if (
            measure is Topic.Memory
            && threshold is null
            && !input.HasAny("memory", "ram", "resources")
            && kind == "vm"
            && !input.HasAny("biggest", "largest", "smallest", "most", "top", "hungriest", "least")
        )
        {
            return null;
        }

        return BuildRead("get_cluster_resources", Topic.Most, _node, new() { ["type"] = kind }) with
        {
            Focus = new()
            {
                Node = _node?.Node?.Name,
                LowestFirst = wantsLowest,
                Measure = measure,
                Type = ParseGuestType(),
                Threshold = threshold,
                MaxResults = ParseRankingCount()
                    ?? QuantityParser.ParseNumberBefore(input, "vms", "containers", "guests"),
            },
        };
    }

    // Detects a question about network or disk throughput that names no guest.
    private Topic? ParseThroughputMeasure() =>
        _guest is not null || input.HasAny("bridge", "vlan", "interface", "interfaces") ? null
        : input.HasAny("traffic", "bandwidth")
        || input.HasAny("network")
            && input.HasAny("most", "busiest", "using", "uses", "hogging", "hogs", "eating", "saturating")
            ? Topic.Network
        : input.HasAny("disk", "disks", "storage")
        && input.HasAny("writing", "writes", "reading", "reads", "io", "i/o", "iops")
            ? Topic.Disks
        : null;

    // "What is hammering the cpu?"
    private bool AsksForTopConsumer() =>
        _guest is null
        && input.HasAny("what", "who", "which")
        && input.HasAny("cpu", "memory", "ram")
        && input.Words.Any(w =>
            w.Length > 5
            && w.EndsWith("ing", StringComparison.Ordinal)
            && !w.EndsWith("thing", StringComparison.Ordinal)
            && w is not ("running" or "doing")
        );

    // "Top 5", "the 3 biggest".
    private int? ParseRankingCount()
    {
        var index = input
            .Words.ToList()
            .FindIndex(w => w is "top" or "biggest" or "largest" or "busiest" or "smallest");
        return index < 0 ? null
            : (
                QuantityParser.ParseNumber(input.Words.ElementAtOrDefault(index + 1) ?? "")
                ?? QuantityParser.ParseNumber(input.Words.ElementAtOrDefault(index - 1) ?? "")
            )
                is { } count
                    and >= 1
                    and <= 50
                ? (int)count
            : null;
    }

    private Intent.ToolCalls? MatchStorageUsage() =>
        (
            input.HasAny("full", "space", "capacity", "fill", "filling", "filled")
            || _guest is null && input.HasPhrase("disk usage")
            || input.HasAny("storage", "storages") && !input.HasAny("vm", "vms", "status of the vms")
        ) && (_guest is null || _storage is not null)
            ? BuildRead(
                "get_storage",
                Topic.Full,
                _storage ?? _node,
                _node is { } node && _storage is null ? ArgumentsForNode(node) : []
            ) with
            {
                Focus = new() { Storage = _storage?.Storage?.Name },
            }
            : null;

    /// <summary>Builds a lookup for every named guest: "are web and db running?".</summary>
    private Intent.ToolCalls? MatchGuests()
    {
        var targets = mentions
            .Where(m => m.Guest is not null && m.Exact)
            .DistinctBy(m => (m.Cluster, m.Guest!.Vmid))
            .Take(MaxTargets)
            .ToList();
        if (_guest is null || targets.Count < 2)
        {
            return _guest is { } singleGuest ? BuildGuestQuery(singleGuest) : null;
        }

        var queries = targets.Select(BuildGuestQuery).OfType<Intent.ToolCalls>().ToList();
        return queries[0] with
        {
            Requests = [.. queries.SelectMany(c => c.Requests)],
            OtherTargets = [.. targets.Skip(1)],
        };
    }

    private Intent.ToolCalls? BuildGuestQuery(Mention guest)
    {
        return
            Build(
                input.HasAny("disk", "disks", "drive", "drives", "volume", "volumes", "space")
                    ? input.HasAny("usage", "space", "full", "free", "left", "used", "filling")
                        ? Topic.Full
                        : Topic.Disk
                    : input.HasAny(
                        "config",
                        "configuration",
                        "configured",
                        "settings",
                        "setting",
                        "cores",
                        "core",
                        "vcpus",
                        "cpus",
                        "boot",
                        "onboot",
                        "autostart",
                        "assigned",
                        "allocated",
                        "hardware",
                        "specs",
                        "assign",
                        "automatically",
                        "tags",
                        "notes",
                        "description",
                        "count",
                        "bios",
                        "os",
                        "type",
                        "bridge",
                        "mac",
                        "vlan"
                    ) && !input.HasAny("running")
                        ? Topic.Settings
                        : input.HasAny("ip", "ips", "address", "addresses")
                            ? Topic.Address
                            : input.HasAny("memory", "ram")
                                ? Topic.Memory
                                : input.HasAny("cpu", "processor", "load", "busy")
                                    ? Topic.Cpu
                                    : input.HasAny("network", "traffic")
                                        ? Topic.Network
                                        : input.HasAny("uptime")
                                        || input.HasPhrase(
                                            "how long has",
                                            "how long",
                                            "since when",
                                            "been up",
                                            "last started",
                                            "last restarted",
                                            "last rebooted",
                                            "when did",
                                            "when was"
                                        )
                                            ? Topic.Uptime
                                            : input.HasAny("where")
                                            || input.HasPhrase(
                                                "which node",
                                                "what node",
                                                "which host",
                                                "what host",
                                                "which server",
                                                "on which"
                                            )
                                                ? Topic.Place
                                                : Topic.Status,
                guest
            )
                is { } calls
            ? calls with
            {
                Focus = calls.Focus with { ExpectedState = ParseExpectedState() },
            }
            : null;
    }

    private Intent.ToolCalls? MatchResourceList()
    {
        if (input.HasAny("version", "kernel") && _guest is null)
        {
            return null;
        }

        // "Is there enough memory on pve1 for another vm?" is about the node.
        if (
            _node is not null
            && input.HasAny("memory", "ram", "cpu", "load", "room")
            && input.HasAny("enough", "free", "left", "room", "another", "spare")
        )
        {
            return null;
        }

        var (vms, containers) = (
            input.HasAny("vm", "vms") || input.HasPhrase("virtual machine", "virtual machines", "machines"),
            input.HasAny("container", "containers", "lxc", "lxcs", "ct", "cts")
        );
        var guests =
            input.HasAny("guest", "guests", "workloads")
            || mentions.Any(m => (m.Tag ?? m.Pool) is not null)
            || input.HasAny("everything") && input.HasAny("list", "show", "runs", "running", "stopped");
        var status = ParseStatus(vms || containers || guests);
        if (
            !vms
            && !containers
            && !guests
            && (
                status is not null
                    && input.HasAny("what", "which", "anything")
                    && !input.HasPhrase("what is up", "what is on")
                || input.HasPhrase(
                    "what runs",
                    "what is running",
                    "what do i run",
                    "what do we run",
                    "what is stopped",
                    "what is down",
                    "what is off",
                    "runs on",
                    "hosted on"
                )
            )
        )
        {
            guests = true;
        }

        if (!vms && !containers && !guests)
        {
            return input.HasAny("nodes", "hosts", "servers", "hypervisors")
                || status is not null && _node is null && input.HasAny("node", "host", "server")
                    ? BuildRead(
                        "get_cluster_resources",
                        AsksForCount() ? Topic.Count : Topic.List,
                        null,
                        new() { ["type"] = "node" }
                    )
                : input.HasAny("pools")
                    ? BuildRead(
                        "get_cluster_resources",
                        AsksForCount() ? Topic.Count : Topic.List,
                        null,
                        new() { ["type"] = "pool" }
                    )
                : null;
        }

        var filter = new JsonObject();
        if (_node is { } node)
        {
            filter["node"] = node.Node!.Name;
        }

        if (status is not null)
        {
            filter["status"] = status;
        }

        if (mentions.FirstOrDefault(m => m.Tag is not null) is { } tag && !input.HasAny("pool"))
        {
            filter["tag"] = tag.Tag;
        }
        else if (mentions.FirstOrDefault(m => m.Pool is not null) is { } pool)
        {
            filter["pool"] = pool.Pool;
        }

        var topic = AsksForCount() ? Topic.Count : Topic.List;
        if (vms && containers || !vms && !containers)
        {
            return filter.Count == 0
                ? BuildRead("get_cluster_resources", topic, null, new() { ["type"] = "vm" })
                : new([new("get_vms", filter), new("get_containers", (JsonObject)filter.DeepClone())], topic, true)
                {
                    Target = _node,
                };
        }

        return BuildRead(vms ? "get_vms" : "get_containers", topic, _node, filter);

        bool AsksForCount() => input.HasPhrase("how many", "number of", "count of", "count");
    }

    // The first status word wins: "what is stopped that should be running?" asks for stopped guests.
    private string? ParseStatus(bool isAboutGuests)
    {
        for (var i = 0; i < input.Words.Count; i++)
        {
            var status = input.Words[i] switch
            {
                "running" or "online" or "started" or "active" => "running",
                "up" when input.Words.ElementAtOrDefault(i + 1) is not "to" => "running",
                "on"
                    when i == input.Words.Count - 1 && isAboutGuests
                        || i > 0 && input.Words[i - 1] is "turned" or "switched" or "powered" => "running",
                "run" when input.HasAny("not") => "running",
                "stopped" or "down" or "offline" or "off" or "dead" => "stopped",
                "paused" or "suspended" => "paused",
                _ => null,
            };
            if (status is not null)
            {
                return status is "running" && input.Words.Take(i).TakeLast(2).Contains("not") ? "stopped" : status;
            }
        }

        return null;
    }

    private Intent.ToolCalls? MatchNodes()
    {
        var targets = mentions
            .Where(m => m.Node is not null && m.Guest is null)
            .DistinctBy(m => (m.Cluster, m.Node!.Name))
            .Take(MaxTargets)
            .ToList();
        if (targets.Count < 2)
        {
            return BuildNodeQuery(_node);
        }

        var queries = targets.Select(BuildNodeQuery).OfType<Intent.ToolCalls>().ToList();
        return queries[0] with
        {
            Requests = [.. queries.SelectMany(c => c.Requests)],
            OtherTargets = [.. targets.Skip(1)],
        };
    }

    private Intent.ToolCalls? BuildNodeQuery(Mention? mention) =>
        mention is { } node
            ? Build(
                input.HasAny("memory", "ram") ? Topic.Memory
                    : input.HasAny("cpu", "load", "busy", "processor") ? Topic.Cpu
                    : input.HasAny("uptime") || input.HasPhrase("how long", "since when", "been up") ? Topic.Uptime
                    : input.HasAny("version", "kernel") ? Topic.Version
                    : Topic.Status,
                node
            )
                is { } calls
                ? calls with
                {
                    Focus = calls.Focus with { ExpectedState = ParseExpectedState() },
                }
                : null
            : null;

    private Intent.ToolCalls? MatchStorage() => _storage is { } storage ? Build(Topic.Full, storage) : null;

    private Intent.ToolCalls? MatchClusterOverview() =>
        input.HasAny("problem", "problems", "issue", "issues", "trouble", "wrong", "broken")
        || input.HasPhrase(
            "attention",
            "should i know",
            "should know",
            "should i look at",
            "should i do first",
            "look after first",
            "worry about",
            "worried about"
        )
            ? new(
                [new("get_alerts", []), new("get_incidents", []), new("get_cluster_status", [])],
                Topic.ActiveProblems,
                true
            )
        : input.HasAny(
            "status",
            "health",
            "healthy",
            "overview",
            "summary",
            "report",
            "quorum",
            "quorate",
            "version",
            "cluster",
            "everything",
            "anything"
        )
        || input.HasPhrase(
            "how are things",
            "how is it going",
            "all good",
            "all right",
            "all well",
            "what is up",
            "how are we",
            "is it all",
            "situation",
            "what is going on",
            "how does it look",
            "doing okay"
        )
            ? BuildRead(
                "get_cluster_status",
                input.HasAny("quorum", "quorate") ? Topic.Quorum
                    : input.HasAny("version") ? Topic.Version
                    : Topic.Status,
                null,
                []
            )
        : null;

    private static bool RefersToSameNode(TokenizedText input) =>
        input.HasPhrase(
            "same node as",
            "same host as",
            "same server as",
            "same node with",
            "shares a node with",
            "share a node with",
            "next to",
            "together with",
            "alongside"
        );

    private static Mention? GetNodeOfGuest(Mention guest, IReadOnlyList<ClusterView> clusters) =>
        clusters.First(c => c.Key == guest.Cluster).Nodes.FirstOrDefault(n => n.Name == guest.Guest!.Node) is { } node
            ? new(guest.At, guest.Length, guest.Exact, guest.Cluster, Node: node)
            : null;

    // "Yes" or "No" would be ambiguous after a negation, an alternative, or a node that the guest is not on.
    private string? ParseExpectedState() =>
        input.HasAny("not", "or", "why", "where", "which", "what", "how")
        || _guest?.Guest is { } guest && _node?.Node is { } node && guest.Node != node.Name
            ? null
            : FindStateWord();

    private string? FindStateWord() =>
        input.Words.FirstOrDefault(w =>
            w
                is "running"
                    or "up"
                    or "online"
                    or "down"
                    or "stopped"
                    or "off"
                    or "offline"
                    or "alive"
                    or "okay"
                    or "healthy"
                    or "paused"
                    or "working"
                    or "started"
                    or "fine"
        );

    private GuestType? ParseGuestType() =>
        input.HasAny("vm", "vms") ? GuestType.Vm
        : input.HasAny("container", "containers", "lxc", "lxcs") ? GuestType.Container
        : null;

    private IEnumerable<Mention> GetTargetNodes() =>
        _node is { } node
            ? [node]
            : clusters
                .SelectMany(c => c.Nodes.Where(n => !n.Missing).Select(n => new Mention(0, 0, true, c.Key, Node: n)))
                .Take(8);

    private JsonObject ArgumentsForGuest(
        Mention mention,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    ) => ActionCallBuilder.CreateGuestArguments(mention, clusters, extraArguments);

    private JsonObject ArgumentsForNode(Mention mention) =>
        clusters.Count > 1
            ? new() { ["node"] = mention.Node!.Name, ["cluster"] = mention.Cluster }
            : new() { ["node"] = mention.Node!.Name };

    private static Intent.ToolCalls BuildRead(string tool, Topic topic, Mention? subject, JsonObject arguments) =>
        new([new(tool, arguments)], topic, subject?.Exact ?? true)
        {
            Target = subject,
            Preamble = subject is { Exact: false }
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"I assume you mean {subject.Guest?.Name ?? subject.Node?.Name ?? subject.Storage?.Name}."
                )
                : null,
        };
}
