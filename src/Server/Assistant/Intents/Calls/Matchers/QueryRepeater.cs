using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Assistant.Intents.Calls.Matchers;

/// <summary>Adapts the previous lookup to a follow-up question.</summary>
internal sealed class QueryRepeater(QueryContext context)
{
    /// <summary>
    /// Repeats the previous question for another target, period or metric: "and on pve2?", "and yesterday?", "and
    /// memory?". Returns null if the message changes none of these.
    /// </summary>
    public Intent.ToolCalls? RepeatWithChanges(Intent.ToolCalls previous)
    {
        var changed = false;
        var mention = context.Mentions.FirstOrDefault(m => m.Length > 0);
        var calls = previous
            .Requests.Select(c => new ToolCallRequest(c.Tool, (JsonObject)c.Arguments.DeepClone()))
            .ToList();
        for (var i = 0; i < calls.Count; i++)
        {
            var tool = calls[i].Tool;
            var arguments = calls[i].Arguments;
            if (mention?.Guest is { } guest)
            {
                if (arguments.ContainsKey("guest"))
                {
                    SetArgument("guest", context.ArgumentsForGuest(mention)["guest"]!.DeepClone());
                }
                else if (arguments.ContainsKey("target"))
                {
                    SetArgument("target", guest.Ref.ToString());
                }
                else
                {
                    return null;
                }
            }
            else if (mention?.Node is { } node)
            {
                if (ResourceRef.Parse(arguments["target"]?.ToString()).Kind is ResourceKind.Node)
                {
                    SetArgument("target", node.Ref.ToString());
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

            if (
                mention is not null
                && arguments["cluster"]?.ToString() is { } cluster
                && mention.Or.Prepend(mention).All(m => m.Cluster != cluster)
            )
            {
                arguments["cluster"] = mention.Cluster;
            }

            if (tool is "get_events" && QuantityParser.ParsePeriodStart(context.Input, context.Now) is { } from)
            {
                arguments.Remove("to");
                SetArgument("from", Timestamps.FormatIso(from));
                if (QuantityParser.ParsePeriodEnd(context.Input, context.Now) is { } to)
                {
                    arguments["to"] = Timestamps.FormatIso(to);
                }
            }

            if (tool is "get_metrics_history")
            {
                if (QuantityParser.ParseMetricRange(context.Input) is { } range)
                {
                    SetArgument("range", range);
                }

                if (context.Input.HasAny("cpu", "processor"))
                {
                    SetArgument("metric", "cpu");
                }
                else if (context.Input.HasAny("memory", "ram"))
                {
                    SetArgument("metric", "memory");
                }
                else if (context.Input.HasAny("network", "traffic"))
                {
                    SetArgument("metric", "net_in");
                }
            }

            if (
                tool is "get_vms" && context.Input.HasAny("containers", "lxcs")
                || tool is "get_containers" && context.Input.HasAny("vms")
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
