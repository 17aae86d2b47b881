using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Intents.Calls;

internal sealed partial class QueryCallBuilder
{
    /// <summary>
    /// Repeats the previous question for another target, period or metric: "and on pve2?", "and yesterday?", "and
    /// memory?". Returns null if the message changes none of these.
    /// </summary>
    public Intent.ToolCalls? RepeatWithChanges(Intent.ToolCalls previous)
    {
        var (changed, mention) = (false, mentions.FirstOrDefault(m => m.Length > 0));
        var calls = previous
            .Requests.Select(c => new ToolCallRequest(c.Tool, (JsonObject)c.Arguments.DeepClone()))
            .ToList();
        for (var i = 0; i < calls.Count; i++)
        {
            var (tool, arguments) = (calls[i].Tool, calls[i].Arguments);
            if (mention?.Guest is { } guest)
            {
                if (arguments.ContainsKey("guest"))
                {
                    SetArgument("guest", ArgumentsForGuest(mention)["guest"]!.DeepClone());
                }
                else if (arguments.ContainsKey("target"))
                {
                    SetArgument("target", $"guest/{guest.Vmid}");
                }
                else
                {
                    return null;
                }
            }
            else if (mention?.Node is { } node)
            {
                if (arguments["target"]?.ToString().StartsWith("node/", StringComparison.Ordinal) is true)
                {
                    SetArgument("target", $"node/{node.Name}");
                }
                else if (arguments.ContainsKey("node") && !arguments.ContainsKey("guest"))
                {
                    SetArgument("node", node.Name);
                }
                else
                {
                    return null;
                }
            }
            else if (mention is not null)
            {
                return null;
            }

            if (tool is "get_events" && QuantityParser.ParsePeriodStart(input, now) is { } from)
            {
                arguments.Remove("to");
                SetArgument("from", QuantityParser.FormatTimestamp(from));
                if (QuantityParser.ParsePeriodEnd(input, now) is { } to)
                {
                    arguments["to"] = QuantityParser.FormatTimestamp(to);
                }
            }

            if (tool is "get_metrics_history")
            {
                if (QuantityParser.ParseMetricRange(input) is { } range)
                {
                    SetArgument("range", range);
                }

                if (input.HasAny("cpu", "processor"))
                {
                    SetArgument("metric", "cpu");
                }
                else if (input.HasAny("memory", "ram"))
                {
                    SetArgument("metric", "memory");
                }
                else if (input.HasAny("network", "traffic"))
                {
                    SetArgument("metric", "net_in");
                }
            }

            if (
                tool is "get_vms" && input.HasAny("containers", "lxcs")
                || tool is "get_containers" && input.HasAny("vms")
            )
            {
                calls[i] = new(tool is "get_vms" ? "get_containers" : "get_vms", arguments);
                changed = true;
            }

            void SetArgument(string name, JsonNode value)
            {
                arguments[name] = value;
                changed = true;
            }
        }

        return changed
            ? previous with
            {
                Requests = calls,
                Target = mention ?? previous.Target,
                OtherTargets = [],
                Preamble = null,
                Focus = previous.Focus with { Node = mention?.Node?.Name ?? previous.Focus.Node },
            }
            : null;
    }
}
