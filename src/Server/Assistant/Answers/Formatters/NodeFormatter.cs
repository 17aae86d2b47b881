using System.Globalization;
using System.Text.Json;
using Jarvis.Server.Assistant.Intents;
using Jarvis.Server.LanguageModels.ToolResults;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Answers.Formatters;

/// <summary>Describes the status and load of a node.</summary>
internal sealed class NodeFormatter(Intent.ToolCalls intent, DateTimeOffset now)
{
    public string DescribeNode(JsonElement result, JsonElement resources)
    {
        var name = result.ReadString("name") ?? "The node";
        var status = result.ReadString("status")?.ToLowerInvariant() ?? "unknown";
        if (status is not "online")
        {
            var prefix = intent.Focus.ExpectedState switch
            {
                "online" or "up" or "alive" or "okay" or "healthy" => "No, ",
                "down" or "offline" or "off" when status is "offline" => "Yes, ",
                _ => "",
            };
            return $"{prefix}{name} is {status}.";
        }

        var uptime = result.ReadTimestamp("startedAt") is { } started ? $" for {Durations.Format(now - started)}" : "";
        switch (intent.Topic)
        {
            case Topic.Memory:
                return $"{name} uses {DisplayFormat.Usage(result.ReadNumber("memory"), result.ReadNumber("maxMemory"))} of memory.";
            case Topic.Cpu:
                var load = result.ReadRows("load") is [var average, ..]
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $", with a load average of {average.GetDouble():0.##} on {result.ReadNumber("maxCpu"):0} threads"
                    )
                    : "";
                return $"The CPU usage of {name} is {DisplayFormat.Percent(result.ReadNumber("cpu"))}{load}.";
            case Topic.Uptime:
                return $"{name} has been up{uptime}.";
            case Topic.Version:
                return $"{name} runs Proxmox VE {result.ReadString("version") ?? "(unknown version)"} with kernel "
                    + $"{result.ReadString("kernel") ?? "(unknown)"}.";
            case Topic.Slow:
                var bottlenecks = FindNodeBottlenecks(result);
                var cause =
                    bottlenecks.Count > 0
                        ? $"{name} is probably slow because {DisplayFormat.List(bottlenecks)}."
                        : $"{name} itself is not under load: CPU usage is {DisplayFormat.Percent(result.ReadNumber("cpu"))} "
                            + $"and memory usage is {DisplayFormat.Percent(result.ReadNumber("memory") / result.ReadNumber("maxMemory"))}.";
                return $"{cause} {new RankingFormatter(intent).DescribeTopUsage(resources)}".Trim();
        }

        var yesOrNo = intent.Focus.ExpectedState switch
        {
            "online" or "up" or "alive" or "running" => "Yes, ",
            "down" or "offline" or "off" => "No, ",
            _ => "",
        };
        return $"{yesOrNo}{name} is "
            + $"online{(uptime.Length > 0 ? $", up{uptime}" : "")}, using {DisplayFormat.Percent(result.ReadNumber("cpu"))} CPU, "
            + $"{DisplayFormat.Usage(result.ReadNumber("memory"), result.ReadNumber("maxMemory"))} of memory and "
            + $"{DisplayFormat.Usage(result.ReadNumber("rootUsed"), result.ReadNumber("rootTotal"))} of its root file system.";
    }

    public static List<string> FindNodeBottlenecks(JsonElement node)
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
}
