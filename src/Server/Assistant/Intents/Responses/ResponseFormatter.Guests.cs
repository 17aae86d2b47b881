using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Responses;

internal sealed partial class ResponseFormatter
{
    private string DescribeGuest(JsonElement result, JsonElement node)
    {
        var (name, status) = (result.ReadString("name") ?? "It", GetGuestStatus(result));
        var running = status is "running";
        var (cpu, memory, maxMemory) = (
            result.ReadNumber("cpuFraction"),
            result.ReadNumber("memoryBytes"),
            result.ReadNumber("maxMemoryBytes")
        );
        var uptime = result.ReadNumber("uptimeSeconds") is > 0 and var seconds
            ? $" for {DisplayFormat.Duration(TimeSpan.FromSeconds(seconds))}"
            : "";
        var lockNote = result.ReadString("lock") is { } lockName ? $" It is locked ({lockName})." : "";
        switch (intent.Topic)
        {
            case Topic.Memory when running && result.ReadBoolean("memoryIsHostUsage") is true:
                return $"{name} uses {DisplayFormat.Size(memory)} of host memory. "
                    + $"Usage inside the VM is unknown because no balloon driver reports it.";
            case Topic.Memory when running:
                return $"{name} uses {DisplayFormat.Usage(memory, maxMemory)} of memory.";
            case Topic.Cpu when running:
                return $"{name} uses {DisplayFormat.Percent(cpu)} CPU.";
            case Topic.Full
                when result.ReadRows("fileSystems").Where(f => f.ReadNumber("usedBytes") is not null).ToList()
                    is [_, ..] fileSystems:
                return $"In {name}, {DisplayFormat.List(fileSystems.Select(f => $"{f.ReadString("mountPoint")} is {DisplayFormat.Percent(f.ReadNumber("usedBytes") / f.ReadNumber("totalBytes"))} full ({DisplayFormat.Size(f.ReadNumber("totalBytes") - f.ReadNumber("usedBytes"))} free)"), 6)}.";
            case Topic.Full:
                return $"The disk usage of {name} is not available{(running ? FormatUnknownReason(result) : $": it is {status}")}.";
            case Topic.Memory:
                return $"{name} is {status}. It has {DisplayFormat.Size(maxMemory)} of memory assigned.";
            case Topic.Cpu or Topic.Network:
                return $"{name} is {status} and uses no resources.";
            case Topic.Place:
                return $"{name} is on {result.ReadString("node")}{(running ? "" : $", {status}")}.";
            case Topic.Uptime:
                return running ? $"{name} has been running{uptime}." : $"{name} is {status}.";
            case Topic.Address:
                return result.ReadRows("addresses") is { Count: > 0 } addresses
                    ? $"{name} has the IP address{(addresses.Count == 1 ? "" : "es")} {DisplayFormat.List(addresses.Select(a => a.GetString() ?? ""))}."
                    : $"The IP addresses of {name} are not available{(running ? FormatUnknownReason(result) : $": it is {status}")}.";
            case Topic.Slow:
                return DiagnoseSlowGuest(result, name, status, node) + lockNote;
        }

        var yesOrNo = intent.Focus.ExpectedState switch
        {
            "running" or "up" or "online" or "alive" or "started" or "working" => running ? "Yes, " : "No, ",
            // A running guest can have open alerts, which this result does not show.
            "okay" or "healthy" or "fine" => running ? "" : "No, ",
            "stopped" or "down" or "off" or "offline" => running ? "No, " : "Yes, ",
            "paused" => status is "paused" ? "Yes, " : "No, ",
            _ => "",
        };
        var usage = running
            ? $", using {DisplayFormat.Percent(cpu)} CPU and {DisplayFormat.Usage(memory, maxMemory)} of memory"
            : "";
        if (running && result.ReadBoolean("memoryIsHostUsage") is true)
        {
            usage = $", using {DisplayFormat.Percent(cpu)} CPU and {DisplayFormat.Size(memory)} of host memory";
        }

        var fullFileSystems = result
            .ReadRows("fileSystems")
            .Select(f =>
                (Mount: f.ReadString("mountPoint"), Part: f.ReadNumber("usedBytes") / f.ReadNumber("totalBytes"))
            )
            .Where(f => f.Part is > 0.9)
            .Select(f => $"{f.Mount} is {DisplayFormat.Percent(f.Part)} full")
            .ToList();
        return $"{yesOrNo}{name} is {status} on {result.ReadString("node")}{(running && uptime.Length > 0 ? $", up{uptime}" : "")}{usage}.{(fullFileSystems.Count > 0 ? $" {DisplayFormat.Capitalize(DisplayFormat.List(fullFileSystems))}." : "")}{lockNote}";
    }

    private static string GetGuestStatus(JsonElement result) =>
        result.ReadString("qmp") is { } state && HaltReasons.IsHalt(state)
            ? HaltReasons.Describe(state)
            : result.ReadString("status") ?? "in an unknown state";

    private static string FormatUnknownReason(JsonElement result) =>
        result.ReadString("insideUnknown") is { } reason ? $": {reason.TrimEnd('.')}" : "";

    private static string DiagnoseSlowGuest(JsonElement result, string name, string status, JsonElement node)
    {
        if (status is not "running")
        {
            return $"{name} does not respond because it is {status}.";
        }

        var findings = new List<string>();
        if (result.ReadNumber("cpuFraction") is > 0.8 and var cpu)
        {
            findings.Add($"its CPU usage is {DisplayFormat.Percent(cpu)}");
        }

        var memoryShare = result.ReadBoolean("memoryIsHostUsage") is true
            ? null
            : result.ReadNumber("memoryBytes") / result.ReadNumber("maxMemoryBytes");
        if (memoryShare is > 0.9 and var memory)
        {
            findings.Add($"its memory usage is {DisplayFormat.Percent(memory)}");
        }

        findings.AddRange(
            result
                .ReadRows("fileSystems")
                .Where(f => f.ReadNumber("usedBytes") / f.ReadNumber("totalBytes") > 0.9)
                .Select(f =>
                    $"{f.ReadString("mountPoint")} is {DisplayFormat.Percent(f.ReadNumber("usedBytes") / f.ReadNumber("totalBytes"))} full"
                )
        );
        if (result.ReadString("lock") is { } lockName)
        {
            findings.Add($"it is locked ({lockName}), so a task is working on it");
        }

        var memoryUse = memoryShare is null ? "is not reported" : $"is {DisplayFormat.Percent(memoryShare)}";
        var nodeFindings = FindNodeBottlenecks(node);
        findings.AddRange(nodeFindings);
        return findings.Count > 0
            ? $"Probably because {DisplayFormat.List(findings)}."
            : $"I found no cause: the CPU usage of {name} is {DisplayFormat.Percent(result.ReadNumber("cpuFraction"))}, its "
                + $"memory usage {memoryUse}, and its node {node.ReadString("name") ?? result.ReadString("node")} is not under "
                + $"load. I cannot see the processes inside the guest.";
    }

    private static List<string> FindNodeBottlenecks(JsonElement node)
    {
        var findings = new List<string>();
        if (node.ValueKind is not JsonValueKind.Object)
        {
            return findings;
        }

        var name = node.ReadString("name");
        if (node.ReadNumber("cpu") is > 0.8 and var cpu)
        {
            findings.Add($"the CPU usage of its node {name} is {DisplayFormat.Percent(cpu)}");
        }

        if (node.ReadNumber("ioWait") is > 0.1 and var ioDelay)
        {
            findings.Add($"the IO delay of {name} is {DisplayFormat.Percent(ioDelay)}");
        }

        if (
            (node.ReadNumber("memory") - (node.ReadNumber("arcSize") ?? 0)) / node.ReadNumber("maxMemory")
            is > 0.92
                and var memory
        )
        {
            findings.Add($"the memory usage of {name} is {DisplayFormat.Percent(memory)}");
        }

        if (node.ReadNumber("swap") / node.ReadNumber("maxSwap") is > 0.5 and var swap)
        {
            findings.Add($"{name} is swapping ({DisplayFormat.Percent(swap)} of swap used)");
        }

        if (node.ReadNumber("rootUsed") / node.ReadNumber("rootTotal") is > 0.95 and var root)
        {
            findings.Add($"the root file system of {name} is {DisplayFormat.Percent(root)} full");
        }

        return findings;
    }

    private string DescribeNode(JsonElement result, JsonElement resources)
    {
        var name = result.ReadString("name") ?? "The node";
        var status = result.ReadString("status")?.ToLowerInvariant() ?? "unknown";
        if (status is not "online")
        {
            return $"{(intent.Focus.ExpectedState is "online" or "up" or "alive" or "okay" or "healthy" ? "No, " : "")}{name} "
                + $"is {status}.";
        }

        var uptime = result.ReadTimestamp("startedAt") is { } started
            ? $" for {DisplayFormat.Duration(now - started)}"
            : "";
        switch (intent.Topic)
        {
            case Topic.Memory:
                return $"{name} uses {DisplayFormat.Usage(result.ReadNumber("memory"), result.ReadNumber("maxMemory"))} of memory.";
            case Topic.Cpu:
                return $"The CPU usage of {name} is "
                    + $"{DisplayFormat.Percent(result.ReadNumber("cpu"))}{(result.ReadRows("load") is [var loadAverage, ..] ? string.Create(CultureInfo.InvariantCulture, $", with a load average of {loadAverage.GetDouble():0.##} on {result.ReadNumber("maxCpu"):0} threads") : "")}.";
            case Topic.Uptime:
                return $"{name} has been up{uptime}.";
            case Topic.Version:
                return $"{name} runs Proxmox VE {result.ReadString("version") ?? "(unknown version)"} with kernel "
                    + $"{result.ReadString("kernel") ?? "(unknown)"}.";
            case Topic.Slow:
                var bottlenecks = FindNodeBottlenecks(result);
                return $"{(bottlenecks.Count > 0 ? $"Probably because {DisplayFormat.List(bottlenecks)}." : $"{name} itself is not under load: CPU usage is {DisplayFormat.Percent(result.ReadNumber("cpu"))} and memory usage is {DisplayFormat.Percent(result.ReadNumber("memory") / result.ReadNumber("maxMemory"))}.")} {DescribeTopUsage(resources)}".Trim();
        }

        return $"{(intent.Focus.ExpectedState is "online" or "up" or "alive" or "running" ? "Yes, " : "")}{name} is "
            + $"online{(uptime.Length > 0 ? $", up{uptime}" : "")}, using {DisplayFormat.Percent(result.ReadNumber("cpu"))} CPU, "
            + $"{DisplayFormat.Usage(result.ReadNumber("memory"), result.ReadNumber("maxMemory"))} of memory and "
            + $"{DisplayFormat.Usage(result.ReadNumber("rootUsed"), result.ReadNumber("rootTotal"))} of its root file system.";
    }

    private string DescribeClusters(JsonElement statusResult, JsonElement resources)
    {
        var summaries = statusResult.ReadRows().Select(DescribeCluster).ToList();
        return summaries.Count == 0
            ? "No cluster is connected yet. Add one under Settings."
            : $"{string.Join(' ', summaries)} {(intent.Topic is Topic.Slow ? DescribeTopUsage(resources) : "")}".Trim();
    }

    private string DescribeCluster(JsonElement result)
    {
        var name = result.ReadString("name") ?? result.ReadString("cluster");
        if (result.ReadTimestamp("observedAt") is null)
        {
            return $"There is no data from {name} yet{(result.ReadString("trouble") is { } error ? $": {error}" : "")}.";
        }

        var quorum = result.ReadBoolean("quorate") switch
        {
            true => "it has quorum",
            false => "it has NO quorum",
            _ => "its quorum status is unknown",
        };
        if (intent.Topic is Topic.Quorum)
        {
            return $"{name}: {quorum}; {DescribeOnlineNodes(result)}.";
        }

        if (intent.Topic is Topic.Version)
        {
            return $"{name} runs Proxmox VE {result.ReadString("version") ?? "(unknown version)"}.";
        }

        var guestCounts = result.ReadElement("guestsByStatus") is { } counts
            ? $"{DisplayFormat.Pluralize((int)(counts.ReadNumber("running") ?? 0), "guest")} running and {counts.EnumerateObject().Where(c => c.Name != "running").Sum(c => c.Value.GetInt32())} not running"
            : "";
        var facts = $"{DescribeOnlineNodes(result)}, {quorum}, {guestCounts}.";
        var health = result.ReadElement("health") ?? default;
        var problemCount = (int)(health.ReadNumber("problemCount") ?? 0);
        var problems = result.ReadRows("problems").Take(MaxListedProblems).Select(p => p.GetString()).ToList();
        var listed = string.Join(' ', problems);
        var more = problemCount > problems.Count ? $" And {problemCount - problems.Count} more." : "";
        var uncheckedCount = (int)(health.ReadNumber("uncheckedCount") ?? 0);
        var notChecked =
            uncheckedCount > 0 ? $" {DisplayFormat.Pluralize(uncheckedCount, "item")} could not be checked." : "";
        return health.ReadString("level")?.ToLowerInvariant() switch
        {
            "healthy" => $"All is well in {name}: {facts}{notChecked}",
            "checking" => $"The first checks of {name} have not finished yet. Cluster status: {facts}",
            "warning" or "critical" =>
                $"{DisplayFormat.Pluralize(problemCount, "problem")} in {name}: {listed}{more} Cluster status: {facts}{notChecked}",
            _ => $"The health of {name} is unknown. {listed}".TrimEnd(),
        };
    }

    private static string DescribeOnlineNodes(JsonElement result)
    {
        var nodes = result.ReadRows("nodes");
        var online = nodes.Count(n => n.ReadString("status")?.ToLowerInvariant() is "online");
        return online == nodes.Count
            ? $"{(online == 1 ? "its node is" : $"all {online} nodes are")} online"
            : $"{online} of {nodes.Count} nodes are online";
    }
}
