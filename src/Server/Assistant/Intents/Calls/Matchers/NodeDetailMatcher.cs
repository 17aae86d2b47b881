using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Matches questions that a node-level tool answers.</summary>
internal sealed class NodeDetailMatcher(QueryContext context)
{
    private static readonly string[] UpdateWords = WordLists.Get("update-words");
    private static readonly string[] TemperatureSubjects = WordLists.Get("temperature-subjects");
    private static readonly string[] PhysicalDiskWords = WordLists.Get("physical-disk-words");
    private static readonly string[] DiskHealthWords = WordLists.Get("disk-health-words");
    private static readonly string[] InterfaceWords = WordLists.Get("interface-words");

    /// <summary>
    /// Matches questions about the details of one node or of all nodes, such as updates, services and disks.
    /// </summary>
    public Intent.ToolCalls? MatchNodeDetails()
    {
        var topic = ParseNodeTopic();
        if (topic is not { } nodeTopic || TopicQueryBuilder.GetNodeTool(nodeTopic) is not { } tool)
        {
            return null;
        }

        // These tools cover the whole cluster. The others need a node, and are called for every node if the message
        // names none.
        if (context.Node is null && context.Guest is { Guest: { } guest } && nodeTopic is Topic.Ha or Topic.Replication)
        {
            return QueryContext.BuildRead(tool, nodeTopic, context.Guest, []);
        }

        if (
            context.Node is null
            && nodeTopic is Topic.Zfs or Topic.Ceph or Topic.Ha or Topic.Replication or Topic.Network
        )
        {
            return QueryContext.BuildRead(tool, nodeTopic, null, []);
        }

        if (context.Guest is not null && context.Node is null && nodeTopic is not Topic.Disks)
        {
            return null;
        }

        return new(
            [.. GetTargetNodes().Select(n => new ToolCallRequest(tool, CreateNodeToolArguments(n, nodeTopic)))],
            nodeTopic,
            true
        )
        {
            Target = context.Node,
        };
    }

    private Topic? ParseNodeTopic()
    {
        if (
            context.Input.HasAny(UpdateWords)
            || context.Input.HasPhrase("up to date") && !context.Input.HasAny("replication", "replicas")
            || context.Input.HasAny("newer", "newest", "latest")
                && context.Input.HasAny("version", "versions", "release")
                && context.Guest is null
        )
        {
            return Topic.Updates;
        }

        if (
            context.Guest is null
            && (
                context.Input.HasAny("temperature", "temperatures", "temp", "temps", "hot", "warm", "overheating")
                && (context.Node is not null || context.Input.HasAny(TemperatureSubjects))
            )
        )
        {
            return Topic.Temperature;
        }

        if (context.Input.HasAny("certificate", "certificates", "cert", "certs", "tls", "ssl"))
        {
            return Topic.Certificates;
        }

        if (
            context.Input.HasAny("journal", "syslog", "dmesg")
            || context.Input.HasAny("log", "logs")
                && !context.Input.HasAny("event", "task")
                && context.Guest is null
                && (context.Node is not null || FindServiceName() is not null)
        )
        {
            return Topic.Journal;
        }

        if (
            context.Input.HasAny("service", "services", "daemon", "daemons", "systemd", "units")
            || context.Guest is null && FindServiceName() is not null
        )
        {
            return Topic.Services;
        }

        if (
            context.Input.HasAny(PhysicalDiskWords)
            || context.Input.HasPhrase(
                "physical disk",
                "physical disks",
                "disk health",
                "hard drive",
                "hard drives",
                "health of the disks"
            )
            || context.Input.HasAny("disk", "disks", "drive", "drives")
                && context.Guest is null
                && (
                    context.Node is not null && !context.Input.HasAny("full", "space", "free", "usage", "root")
                    || context.Input.HasAny(DiskHealthWords)
                )
        )
        {
            return Topic.Disks;
        }

        if (context.Input.HasAny("zfs", "zpool", "zpools", "scrub", "scrubbed", "resilver"))
        {
            return Topic.Zfs;
        }

        if (context.Input.HasAny("ceph", "osd", "osds"))
        {
            return Topic.Ceph;
        }

        if (context.Input.HasAny("ha") || context.Input.HasPhrase("high availability", "failover"))
        {
            return Topic.Ha;
        }

        if (context.Input.HasAny("replication", "replications", "replicated", "replicating", "replicas"))
        {
            return Topic.Replication;
        }

        if (
            context.Guest is null && context.Input.HasAny(InterfaceWords)
            || context.Guest is null
                && context.Node is not null
                && context.Input.HasAny("ip", "ips", "address", "addresses")
            || context.Input.HasAny("network", "networks")
                && context.Guest is null
                && context.ParseThroughputMeasure() is null
        )
        {
            return Topic.Network;
        }

        return null;
    }

    private JsonObject CreateNodeToolArguments(Mention node, Topic topic)
    {
        var arguments = context.ArgumentsForNode(node);
        if (topic is Topic.Services or Topic.Journal && FindServiceName() is { } unit)
        {
            arguments["unit"] = unit;
        }

        if (topic is Topic.Journal && QuantityParser.ParseLineCount(context.Input) is { } lines)
        {
            arguments["lines"] = lines;
        }

        return arguments;
    }

    private string? FindServiceName() => context.Input.Words.FirstOrDefault(Vocabulary.IsService);

    private IEnumerable<Mention> GetTargetNodes() =>
        context.Node is { } node
            ? [node]
            : context
                .Clusters.SelectMany(c =>
                    c.Nodes.Where(n => !n.Missing).Select(n => new Mention(0, 0, true, c.Key, Node: n))
                )
                .Take(QueryContext.MaxTargets);
}
