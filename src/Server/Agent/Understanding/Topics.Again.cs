using System.Text.Json.Nodes;

namespace Jarvis.Server.Agent.Understanding;

internal sealed partial class Topics
{
    /// <summary>What was asked last, of another thing, another time or another number: "and on pve2?", "and yesterday?", "and memory?".
    /// Null when nothing of it is put in another's place.</summary>
    public Understood.Calls? Again(Understood.Calls read)
    {
        var (changed, named) = (false, mentions.FirstOrDefault(m => m.Length > 0));
        var all = read.All.Select(c => new Wanted(c.Tool, (JsonObject)c.Arguments.DeepClone())).ToList();
        for (var i = 0; i < all.Count; i++)
        {
            var (tool, made) = (all[i].Tool, all[i].Arguments);
            if (named?.Guest is { } guest)
            {
                if (made.ContainsKey("guest"))
                {
                    Put("guest", Guest(named)["guest"]!.DeepClone());
                }
                else if (made.ContainsKey("target"))
                {
                    Put("target", $"guest/{guest.Vmid}");
                }
                else
                {
                    return null;
                }
            }
            else if (named?.Node is { } node)
            {
                if (made["target"]?.ToString().StartsWith("node/", StringComparison.Ordinal) is true)
                {
                    Put("target", $"node/{node.Name}");
                }
                else if (made.ContainsKey("node") && !made.ContainsKey("guest"))
                {
                    Put("node", node.Name);
                }
                else
                {
                    return null;
                }
            }
            else if (named is not null)
            {
                return null;
            }

            if (tool is "get_events" && Spans.FromIn(said, now) is { } from)
            {
                made.Remove("to");
                Put("from", Spans.Text(from));
                if (Spans.ToIn(said, now) is { } to)
                {
                    made["to"] = Spans.Text(to);
                }
            }

            if (tool is "get_metrics_history")
            {
                if (Spans.RangeIn(said) is { } range)
                {
                    Put("range", range);
                }

                if (said.Has("cpu", "processor"))
                {
                    Put("metric", "cpu");
                }
                else if (said.Has("memory", "ram"))
                {
                    Put("metric", "memory");
                }
                else if (said.Has("network", "traffic"))
                {
                    Put("metric", "net_in");
                }
            }

            if (tool is "get_vms" && said.Has("containers", "lxcs") || tool is "get_containers" && said.Has("vms"))
            {
                all[i] = new(tool is "get_vms" ? "get_containers" : "get_vms", made);
                changed = true;
            }

            void Put(string name, JsonNode value)
            {
                made[name] = value;
                changed = true;
            }
        }

        return changed
            ? read with
            {
                All = all,
                About = named ?? read.About,
                Also = [],
                Guess = null,
                Focus = read.Focus with { Node = named?.Node?.Name ?? read.Focus.Node },
            }
            : null;
    }
}
